package io.ottla.tiernode;

import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.work.BackupSettings;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The topics of a lost cluster that were not tiered, and the applications that kept their state in them. */
record LostTopics(Set<String> names, Map<String, Set<String>> changelogsByGroup) {
    private static final String CHANGELOG = "-changelog";

    /** {@code unrestored} are in the store and do not come back. */
    static LostTopics of(SavedStates states, StateIndex index, Set<String> unrestored) throws IOException {
        Set<String> names = new TreeSet<>();
        states.visit(index, StateIndex.Kind.UNTIERED_TOPICS, part -> names.addAll(part.untieredTopics()));
        Set<String> groups = new HashSet<>();
        states.visit(
                index,
                StateIndex.Kind.GROUPS,
                part -> part.groups().stream()
                        .filter(group -> !group.share())
                        .forEach(group -> groups.add(group.name())));
        Map<String, Set<String>> changelogs = new TreeMap<>();
        for (String name : Stream.concat(names.stream(), unrestored.stream()).toList()) {
            application(name, groups)
                    .ifPresent(group -> changelogs
                            .computeIfAbsent(group, first -> new TreeSet<>())
                            .add(name));
        }
        return new LostTopics(names, changelogs);
    }

    /** A changelog is named APPLICATION-STORE-changelog, and both names may have dashes. The longest group's name counts. */
    private static Optional<String> application(String topic, Set<String> groups) {
        if (topic.endsWith(CHANGELOG)) {
            int end = topic.length() - CHANGELOG.length();
            for (int dash = topic.lastIndexOf('-', end - 1); dash > 0; dash = topic.lastIndexOf('-', dash - 1)) {
                if (groups.contains(topic.substring(0, dash))) {
                    return Optional.of(topic.substring(0, dash));
                }
            }
        }
        return Optional.empty();
    }

    /** Lists them, and names the Connect clusters among their users. */
    void tell(Job job, boolean hadBackup) {
        for (String name : names) {
            if (!hadBackup || !BackupSettings.isState(name)) {
                job.skip(
                        "topic",
                        name,
                        "it was not " + (hadBackup ? "backed up" : "tiered") + ", so the store has none of it");
            }
            String stem = name.replaceFirst("-configs$", "");
            if (name.endsWith("-configs") && names.containsAll(List.of(stem + "-offsets", stem + "-status"))) {
                job.note(
                        "connect",
                        stem,
                        "its connectors and their source offsets are lost. Create them again; sources then begin anew, and sinks at their groups' offsets");
            }
        }
    }
}
