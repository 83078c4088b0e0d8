package io.ottla.tiernode;

import io.ottla.tier.read.BackupRecords;
import io.ottla.tier.read.Loader;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.record.internal.Record;

/**
 * Connect's topic of source offsets. Its copy may be newer than those of the topics that the sources have written. So a restore cuts it
 * where it ended at the state that the groups get their offsets from (safety rule D3). Any Connect cluster may name it freely.
 */
final class SourceOffsets {
    private static final Pattern KEY =
            Pattern.compile("(\\{\"schema\":null,\"payload\":)?\\[\".*\",(\\{.*}|null)]}?", Pattern.DOTALL);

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
                    return first.get().hasKey()
                            && KEY.matcher(StandardCharsets.UTF_8.decode(
                                            first.get().key()))
                                    .matches();
                }
            } catch (StoreException failure) {
                // The restore of the topic tells of that.
                failure.rethrowUnlessOfObject();
            }
        }
        return false;
    }
}
