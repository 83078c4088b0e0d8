package io.ottla.tiernode;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Loader;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * What a restore does more for a cluster that had a backup. Blocks.
 *
 * @param backup of the newest state; empty if the cluster had none
 */
record BackupRestore(TopicRestore topics, Optional<StateIndex> index, Optional<StatePart.Backup> backup) {
    private static final String PLACEMENT = "-placement";

    /**
     * The folders that count. A replaced copy counts while its topic lives, because the new one may be unfinished. A deleted topic counts
     * only if the operator names it, and no other has its name.
     */
    List<FoundTopic> eligible(List<FoundTopic> all, Map<String, StatePart.Tiered> saved, boolean named) {
        long savedMs = index.map(StateIndex::savedMs).orElse(0L);
        Set<Uuid> living = saved.values().stream()
                .map(one -> one.topicId().orElse(one.id()))
                .collect(Collectors.toCollection(HashSet::new));
        // A later state that names a deleted topic is of a cluster that went back in time.
        all.stream()
                .filter(one -> one.retired()
                        .filter(since -> since.why() == Tombstone.Kept.DELETED && since.sinceMs() >= savedMs)
                        .isPresent())
                .forEach(one -> living.remove(one.topicId()));
        // A deleted topic also keeps the folders that it has taken over.
        Set<String> kept = all.stream()
                .filter(one -> one.retired().isPresent() && !living.contains(one.topicId()))
                .flatMap(one -> one.folders().stream())
                .collect(Collectors.toSet());
        Map<Boolean, List<FoundTopic>> counts =
                all.stream().collect(Collectors.partitioningBy(one -> !kept.contains(one.folder())));
        List<FoundTopic> live = Objects.requireNonNull(counts.get(true));
        if (named && live.isEmpty()) {
            return all;
        }
        for (FoundTopic one : Objects.requireNonNull(counts.get(false))) {
            topics.job()
                    .skip(
                            "folder",
                            one.folder(),
                            "it holds a deleted topic or a former copy, " + one.name()
                                    + (live.stream()
                                                    .anyMatch(other ->
                                                            other.name().equals(one.name()))
                                            ? ""
                                            : "; --topic brings it back"));
        }
        return live;
    }

    /**
     * Whether it is Connect's placement topic. Its heartbeats go on through a flush, and no group's work depends on them.
     */
    static boolean isPlacement(FoundTopic topic, List<FoundTopic> all) {
        return topic.name().endsWith(PLACEMENT)
                && topic.newest().topic().isCompacted()
                && all.stream().anyMatch(one -> topic.name().equals(one.name() + PLACEMENT));
    }

    /** Without the source offsets that came after the chosen state, or else after the oldest. */
    FoundTopic rewound(FoundTopic topic, Optional<RestorePoint.Saved> chosen, RestorePoint point) throws IOException {
        Loader loader = new Loader(
                Indexes.uncached(topics.store()), topics.context().backup().key());
        if (!SourceOffsets.areIn(topic, loader)) {
            return topic;
        }
        Optional<RestorePoint.Saved> state = chosen.or(point::oldest);
        List<Long> ends = state.map(one -> one.topics().get(topic.folder()))
                .map(StatePart.Tiered::logEnds)
                .orElse(List.of());
        FoundTopic cut = topic.below(IntStream.range(0, topic.partitions().size())
                .mapToObj(number -> number < ends.size() ? ends.get(number) : 0L)
                .toList());
        String text =
                "its connectors stay stopped until 'ottla connect start'. With ACLs, their owners first run 'ottla connect edit NAME --own'";
        if (!cut.ends().equals(topic.ends()) && !ends.isEmpty()) {
            text += ". Its sources go on from "
                    + Instant.ofEpochMilli(state.orElseThrow().index().savedMs())
                    + (chosen.isPresent()
                            ? ", so they write records twice, and skip none"
                            : ". The store lacks records from before then");
        }
        topics.job().note("connect", topic.name(), text);
        for (String connector : SourceOffsets.connectorsCutOff(topic, cut, loader)) {
            topics.job()
                    .note(
                            "connector",
                            connector,
                            "the store has no offset that is old enough for a part of its source, so it begins anew there");
        }
        return cut;
    }

    /** Present if the topic followed a link. */
    Optional<TierChange.Mirror> mirror(FoundTopic topic, RestorePoint point) {
        long behindMs = Math.max(
                0,
                index.map(StateIndex::savedMs).orElse(0L)
                        - point.wholeUntil(topic).toEpochMilli());
        return backup.stream()
                .flatMap(one -> one.mirrors().stream())
                .filter(one -> one.topicId().equals(topic.topicId()))
                .findAny()
                .map(one -> new TierChange.Mirror(
                        one.link(), one.sourceTopicId(), Math.max(0, one.syncedAtMs() - behindMs)));
    }

    /** Says whether groups repeat work, and which. */
    void tellRepeats(boolean exact, Set<String> groups) {
        if (backup.isPresent() && exact) {
            topics.job()
                    .note(
                            "state",
                            "",
                            "the topics end where they did when it was saved. If the clients were stopped by then, nothing is repeated");
        } else if (backup.isPresent()) {
            groups.forEach(group -> topics.job()
                    .note(
                            "group",
                            group,
                            "it repeats work, so it may write or count records twice, even with exactly once"));
        }
    }
}
