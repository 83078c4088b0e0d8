package io.ottla.tiernode.restore;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.tier.read.BackupRecords;
import io.ottla.tier.read.Loader;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.store.StoreException;
import io.ottla.tiernode.job.Steps;
import io.ottla.tiernode.save.StateSaver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.Record;

/**
 * Connect's topic of source offsets. Its copy may be newer than those of the topics that the sources have written. So a restore cuts it
 * where it ended at the state that the groups get their offsets from (safety rule D3). Any Connect cluster may name it freely.
 */
final class SourceOffsets {
    private static final Pattern KEY = Pattern.compile(
            "(\\{\"schema\":null,\"payload\":)?\\[\"(?<connector>.*?)\",(\\{.*}|null)]}?", Pattern.DOTALL);

    private SourceOffsets() {}

    /** The topic without the source offsets that came after the chosen state, or else after the oldest. Waits for the store. */
    static FoundTopic rewound(
            Steps steps, Loader loader, FoundTopic topic, Optional<RestorePoint.Saved> chosen, RestorePoint point)
            throws IOException {
        if (topic.name().equals(ScheduledTopic.NAME)) {
            return scheduledAt(steps, topic, chosen.or(point::oldest));
        }
        if (!areIn(topic, loader)) {
            return topic;
        }
        Optional<RestorePoint.Saved> state = chosen.or(point::oldest);
        FoundTopic cut = cut(topic, state);
        if (!topic.name().startsWith("mm2-offsets.")) {
            steps.note("connect", topic.name(), "its connectors stay stopped until 'ottla connect start'");
        }
        if (!cut.ends().equals(topic.ends())
                && state.filter(one -> one.topics().containsKey(topic.folder())).isPresent()) {
            steps.note(
                    "topic",
                    topic.name(),
                    "its sources go on from "
                            + Instant.ofEpochMilli(state.orElseThrow().index().savedMs())
                            + (chosen.isPresent()
                                    ? ", so they write records twice, and skip none"
                                    : ". The store lacks records from before then"));
        }
        for (String connector : connectorsCutOff(topic, cut, loader)) {
            steps.note(
                    "connector",
                    connector,
                    "the store has no offset that is old enough for a part of its source, so it begins anew there");
        }
        return cut;
    }

    /** The tombstones of scheduled records are positions too. Later ones may stand for deliveries that the store lacks. */
    private static FoundTopic scheduledAt(Steps steps, FoundTopic topic, Optional<RestorePoint.Saved> state) {
        if (state.filter(one -> one.topics().containsKey(topic.folder())).isEmpty()) {
            steps.note(
                    "topic",
                    topic.name(),
                    "no state is old enough to take it back, so its last deliveries may be lost with their topics' newest records");
            return topic;
        }
        FoundTopic cut = cut(topic, state);
        if (!cut.ends().equals(topic.ends())) {
            steps.note(
                    "topic",
                    topic.name(),
                    "it goes back to "
                            + Instant.ofEpochMilli(state.orElseThrow().index().savedMs())
                            + ". What was pending then is delivered, also if it was delivered or cancelled since. What was scheduled since is lost");
        }
        return cut;
    }

    /** Whether the first key of a compacted topic names a connector and a partition of its source. Waits for the store. */
    static boolean areIn(FoundTopic topic, Loader loader) throws IOException {
        if (!topic.isBackup()
                || !StateSaver.mayHaveSourceOffsets(topic.name())
                || !topic.newest().topic().isCompacted()) {
            return false;
        }
        for (FoundPartition partition : topic.partitions()) {
            try {
                Optional<Record> first = new BackupRecords(loader, partition.pointer()).next();
                if (first.isPresent()) {
                    return KEY.matcher(key(first.get())).matches();
                }
            } catch (StoreException failure) {
                // The restore of the topic tells of that.
                failure.rethrowUnlessOfObject();
            }
        }
        return false;
    }

    /**
     * The connectors that the cut leaves without an offset for a partition of their source. They had none by then, or compaction has
     * removed it since. Waits for the store.
     */
    private static Set<String> connectorsCutOff(FoundTopic topic, FoundTopic cut, Loader loader) throws IOException {
        Set<String> connectors = new TreeSet<>();
        for (FoundPartition partition : topic.partitions()) {
            TierPointer kept = cut.pointers().get(partition.partition());
            Set<String> keys = new HashSet<>();
            try {
                BackupRecords later = new BackupRecords(loader, partition.pointer(), kept.end());
                for (Optional<Record> one = later.next(); one.isPresent(); one = later.next()) {
                    keys.add(key(one.get()));
                }
                BackupRecords earlier = new BackupRecords(loader, kept);
                for (Optional<Record> one = earlier.next(); one.isPresent() && !keys.isEmpty(); one = earlier.next()) {
                    keys.remove(key(one.get()));
                }
            } catch (StoreException failure) {
                failure.rethrowUnlessOfObject();
                continue;
            }
            keys.stream()
                    .map(KEY::matcher)
                    .filter(Matcher::matches)
                    .forEach(key -> connectors.add(key.group("connector")));
        }
        return connectors;
    }

    private static String key(Record record) {
        return record.hasKey() ? StandardCharsets.UTF_8.decode(record.key()).toString() : "";
    }

    /** The topic as far as it went at this state; without any record if there is none. */
    static FoundTopic cut(FoundTopic topic, Optional<RestorePoint.Saved> state) {
        List<Long> ends = state.map(one -> one.topics().get(topic.folder()))
                .map(StatePart.Tiered::logEnds)
                .orElse(List.of());
        return topic.below(IntStream.range(0, topic.partitions().size())
                .mapToObj(number -> number < ends.size() ? ends.get(number) : 0L)
                .toList());
    }
}
