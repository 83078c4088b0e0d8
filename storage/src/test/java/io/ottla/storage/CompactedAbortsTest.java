package io.ottla.storage;

import static io.ottla.storage.CompactionRig.compact;
import static io.ottla.storage.CompactionRig.put;
import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.CompactionOwner;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.directory.StoppedLog;
import io.ottla.storage.repair.IndexFault;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A snapshot has a transaction open whose records compaction removes. No segments are merged here. */
class CompactedAbortsTest extends LogFixture {
    private static final long PRODUCER = 7;

    @BeforeEach
    void begin() {
        configure(config -> config.cleanupPolicy(Set.of(CleanupPolicy.COMPACT)).deleteRetentionMs(0));
        Fixture.append(log, Fixture.transactional(PRODUCER, 0, 0, "aborted"));
        seal();
    }

    @Test
    void aRecoveryFromThatSnapshotEndsTheTransactionAlthoughItsMarkerIsGone() throws IOException {
        removeRecordsAndMarker();
        disk.delete(file(2, SegmentFiles.OFFSET_INDEX));

        reopen();

        assertStable();
    }

    @Test
    void soDoesASalvage() throws IOException {
        seal();
        seal();
        removeRecordsAndMarker();
        damage(file(2, SegmentFiles.LOG), bytes -> bytes.put(100, (byte) 0));
        try (StoppedLog stopped = new StoppedLog(disk, FOLDER)) {
            assertThat(stopped.planSalvage(Map.of()).execute(NOW)).isPresent();
        }

        reopen();

        assertStable();
    }

    @Test
    void aCompactionThatFailsBehindTheMarkerLeavesNoFalseAlarm() {
        abort(1);
        seal();
        compactWithoutFinishing();
        compactWithoutFinishing();

        assertThat(faults()).isEmpty();
    }

    @Test
    void aRebuiltIndexKeepsTheAbortOfAnEmptiedBatch() throws IOException {
        abort(0);
        seal();
        compact(log, NOW);
        disk.delete(file(2, SegmentFiles.TRANSACTION_INDEX));

        assertThat(faults()).singleElement().matches(IndexFault::rebuilt);

        assertThat(log.view().abortedTransactions(0, 3).orElseThrow()).hasSize(1);
    }

    private void removeRecordsAndMarker() {
        abort(1);
        Fixture.append(log, Fixture.idempotent(PRODUCER, 2, 0, "later"));
        for (int round = 0; round < 4; round++) {
            seal();
            compact(log, NOW + round);
        }
        assertThat(CompactionRig.batches(log.view())).noneMatch(batch -> batch.isTransactional());
        directory.close();
    }

    /** In a later epoch, no emptied batch stays for the producer. */
    private void abort(int epoch) {
        Fixture.appendMarker(log, Fixture.marker(PRODUCER, epoch, ControlRecordType.ABORT, 0));
    }

    private void seal() {
        configure(config -> config.segmentBytes(10_000));
        put(log, "key-" + log.view().logEndOffset(), "x".repeat(1_000));
        roll();
        configure(config -> config.segmentBytes(1_500));
    }

    private void compactWithoutFinishing() {
        CompactionOwner owner = new CompactionOwner() {
            @Override
            public boolean replace(CompactedSegment compacted) {
                return CompactionRig.ownerOf(log).replace(compacted);
            }

            @Override
            public void finish(LogCompaction compaction, long endOffset) {}
        };
        log.startCompaction(NOW).run(CompactionOptions.DEFAULT, bytes -> {}, owner);
    }

    private void assertStable() {
        commitAll();
        assertThat(log.view().lastStableOffset()).isEqualTo(log.view().logEndOffset());
    }

    private List<IndexFault> faults() {
        LogRepair repair = log.repair(change -> log.applyRepair(change, NOW), bytes -> {});
        log.view().segmentBytes().keySet().forEach(repair::check);
        return repair.indexFaults();
    }
}
