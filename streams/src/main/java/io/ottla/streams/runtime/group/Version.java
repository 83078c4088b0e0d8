package io.ottla.streams.runtime.group;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;

/**
 * The members of a group whose sub-topologies read the same topics, as its leader sees them.
 *
 * @param standing the best among the members
 * @param topics those that the members have subscribed to
 */
record Version(Inputs inputs, Join.Standing standing, Set<String> processes, Set<String> topics) {
    /** The versions of these members, in the order of their texts. */
    static List<Version> among(Map<String, Join> joins, Map<String, Subscription> subscriptions) {
        Map<String, Version> versions = new TreeMap<>();
        joins.forEach((id, join) -> versions.merge(
                join.inputs().text(), of(join, Objects.requireNonNull(subscriptions.get(id))), Version::plus));
        return List.copyOf(versions.values());
    }

    private static Version of(Join join, Subscription subscription) {
        return new Version(join.inputs(), join.standing(), Set.of(join.process()), Set.copyOf(subscription.topics()));
    }

    private Version plus(Version other) {
        return new Version(
                inputs,
                Collections.max(List.of(standing, other.standing)),
                union(processes, other.processes),
                union(topics, other.topics));
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        return Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet());
    }

    int instances() {
        return processes.size();
    }

    /** Whether a leader of another version can give it all its tasks. These are the partition counts of its topics that exist. */
    boolean canRun(Map<String, Integer> counts) {
        return standing.compareTo(Join.Standing.CHECKED) >= 0
                && counts.keySet().containsAll(inputs.topics())
                && counts.keySet().stream()
                        .allMatch(topic -> inputs.partOf(topic).isPresent());
    }
}
