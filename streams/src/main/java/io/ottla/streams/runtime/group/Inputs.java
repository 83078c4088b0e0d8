package io.ottla.streams.runtime.group;

import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopicNames;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each sub-topology of a member reads, such as {@code 0:[orders, users] 1:[]clicks-.*|views-.*}. A task id means the
 * same partitions to two members only if their entries for its sub-topology are equal.
 */
record Inputs(String text) {
    private static final Pattern ENTRY_START = Pattern.compile(" (?=[0-9]+:\\[)");

    static Inputs of(List<Subtopology> parts) {
        return new Inputs(parts.stream()
                .map(part -> part.id() + ":" + new TreeSet<>(part.sourceTopics())
                        + part.sourcePatterns().stream()
                                .map(pattern -> pattern.pattern().replace('\n', ' '))
                                .sorted()
                                .collect(Collectors.joining("|")))
                .collect(Collectors.joining(" ")));
    }

    private Stream<String> entries() {
        return ENTRY_START.splitAsStream(text);
    }

    /**
     * The numbers of the sub-topologies on which both agree. There are none if their repartition topics differ: one version would
     * write records that the group does not read.
     */
    Set<Integer> commonParts(Inputs other, String applicationId) {
        if (!repartitions(applicationId).equals(other.repartitions(applicationId))) {
            return Set.of();
        }
        Set<String> theirs = other.entries().collect(Collectors.toSet());
        return entries().filter(theirs::contains).map(Inputs::number).collect(Collectors.toSet());
    }

    /** Whether the two may be versions of one application: they name a common topic, or one of them has a pattern. */
    boolean related(Inputs other) {
        return hasPattern() || other.hasPattern() || !Collections.disjoint(topics(), other.topics());
    }

    private Set<String> repartitions(String applicationId) {
        return topics().stream()
                .filter(topic -> TopicNames.isRepartition(applicationId, topic))
                .collect(Collectors.toSet());
    }

    private boolean hasPattern() {
        return entries().anyMatch(entry -> entry.indexOf(']') < entry.length() - 1);
    }

    /** The topics that are named. */
    Set<String> topics() {
        return entries().flatMap(Inputs::named).collect(Collectors.toSet());
    }

    /** The sub-topology that reads a topic. The text lacks the flags of patterns, so one that needs them finds none. */
    Optional<Integer> partOf(String topic) {
        return entries()
                .filter(entry -> named(entry).anyMatch(topic::equals))
                .findFirst()
                .or(() -> entries().filter(entry -> matches(entry, topic)).findFirst())
                .map(Inputs::number);
    }

    private static int number(String entry) {
        return Integer.parseInt(entry.substring(0, entry.indexOf(':')));
    }

    private static Stream<String> named(String entry) {
        return Arrays.stream(entry.substring(entry.indexOf('[') + 1, entry.indexOf(']'))
                        .split(", "))
                .filter(topic -> !topic.isEmpty());
    }

    private static boolean matches(String entry, String topic) {
        try {
            return Pattern.matches(entry.substring(entry.indexOf(']') + 1), topic);
        } catch (PatternSyntaxException needsFlags) {
            return false;
        }
    }
}
