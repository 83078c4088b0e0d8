package io.ottla.tiernode;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.read.BackupRecords;
import io.ottla.tier.read.Loader;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.record.internal.Record;

/**
 * Connect's topic of source offsets. Its copy may be newer than those of the topics that the sources have written. So a restore cuts it
 * where it ended at the state that the groups get their offsets from (safety rule D3). Any Connect cluster may name it freely.
 */
final class SourceOffsets {
    private static final Pattern KEY = Pattern.compile(
            "(\\{\"schema\":null,\"payload\":)?\\[\"(?<connector>.*?)\",(\\{.*}|null)]}?", Pattern.DOTALL);

    private SourceOffsets() {}

    static boolean mayBeIn(String topic) {
        return topic.toLowerCase(Locale.ROOT).contains("offset") && !topic.endsWith("-changelog");
    }

    /** Whether the first key of a compacted topic names a connector and a partition of its source. Waits for the store. */
    static boolean areIn(FoundTopic topic, Loader loader) throws IOException {
        if (!topic.isBackup()
                || !mayBeIn(topic.name())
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
    static Set<String> connectorsCutOff(FoundTopic topic, FoundTopic cut, Loader loader) throws IOException {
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
}
