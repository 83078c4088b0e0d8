package io.ottla.actors.simulation.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.state.LinkedCluster;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.CompactionOwner;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.partition.PartitionLog;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class CompactedMirrorTest {
    private static final int RECORDS = 100;
    private static final LogConfig CONFIG = LogConfig.builder()
            .cleanupPolicy(Set.of(CleanupPolicy.COMPACT))
            .segmentBytes(1_000)
            .build();

    private final MemoryLog source = MemoryLog.open(CONFIG, BrokenRule.NONE);
    private final Site target = new Site(LinkedCluster.withMirror(1), CONFIG, BrokenRule.NONE);

    @Test
    void keepsTheLatestRecordOfEachKeyWhenBothSidesCompactDuringTheCatchUp() {
        Map<Byte, Long> expected = new HashMap<>();
        for (long offset = 0; offset < RECORDS; offset++) {
            // Every tenth key is written once.
            byte key = (byte) (offset % 10 == 9 ? offset : offset % 3);
            SimpleRecord record = new SimpleRecord(MemoryLog.NOW, new byte[] {key}, new byte[1]);
            source.appendFromLeader(MemoryRecords.withRecords(offset, Compression.NONE, 1, record), 1);
            expected.put(key, offset);
        }
        source.updateHighWatermark(RECORDS);
        copy(12);
        assertThat(target.leader().view().logEndOffset()).isBetween(1L, RECORDS - 20L);
        compact(source.log());
        compact(target.leader().log());
        assertThat(source.batches().get(0).offset()).isPositive();
        copy(100);
        target.logs.forEach(log -> assertThat(latestOffsets(log)).isEqualTo(expected));
    }

    private void copy(int rounds) {
        for (int round = 0; round < rounds; round++) {
            target.run();
            target.fetch().ifPresent(from -> target.answer(source.serve(from, 1, RECORDS), false));
        }
    }

    private static Map<Byte, Long> latestOffsets(MemoryLog log) {
        Map<Byte, Long> latest = new HashMap<>();
        for (long offset = 0; offset < RECORDS; offset++) {
            log.read(offset, RECORDS, 1_000)
                    .records()
                    .forEach(record -> latest.merge(record.key().get(), record.offset(), Math::max));
        }
        return latest;
    }

    private static void compact(PartitionLog log) {
        log.startCompaction(MemoryLog.NOW + 1)
                .run(new CompactionOptions(1 << 20, 0.9, 1 << 19), moved -> {}, new CompactionOwner() {
                    @Override
                    public boolean replace(CompactedSegment compacted) {
                        return log.replaceSegments(compacted).isPresent();
                    }

                    @Override
                    public void finish(LogCompaction compaction, long endOffset) {
                        log.finishCompaction(compaction, endOffset);
                    }
                });
    }
}
