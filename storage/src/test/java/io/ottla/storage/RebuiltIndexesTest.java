package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMarker;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.flush;
import static io.ottla.storage.Fixture.marker;
import static io.ottla.storage.Fixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.Test;

/** Indexes that are made anew at a start are on the disk before anybody believes them. */
class RebuiltIndexesTest {
    private static final LogConfig KEPT = SMALL.toBuilder().retentionMs(1_000).build();

    @Test
    void aPowerFailureAfterTheyWereMadeAnewTakesNothingFromThem() throws Exception {
        for (boolean clean : new boolean[] {true, false}) {
            InMemoryDisk disk = new InMemoryDisk();
            write(disk, clean);
            disk.delete(SegmentFiles.path(ROOT.resolve(PARTITION.toString()), 0, SegmentFiles.OFFSET_INDEX));
            disk.delete(SegmentFiles.path(ROOT.resolve(PARTITION.toString()), 0, SegmentFiles.TRANSACTION_INDEX));
            disk.syncDirectory(ROOT.resolve(PARTITION.toString()));
            LogDirectory second = Fixture.directory(disk);
            PartitionLog log = Fixture.open(second, KEPT);
            append(log, batch("more"));
            flush(log);
            second.checkpoint();

            disk.powerGone();

            PartitionLog after = Fixture.open(Fixture.directory(disk), KEPT);
            after.updateHighWatermark(after.view().logEndOffset());
            assertThat(after.view().abortedTransactions(0, 10).orElseThrow()).hasSize(1);
            assertThat(after.deleteExpired(NOW)).as("no segment looks old").isEmpty();
        }
    }

    private static void write(InMemoryDisk disk, boolean clean) {
        LogDirectory first = Fixture.directory(disk);
        PartitionLog log = Fixture.open(first, KEPT);
        append(log, transactional(7, 0, 0, "aborted"));
        appendMarker(log, marker(7, 0, ControlRecordType.ABORT, 1));
        for (int i = 0; i < 60; i++) {
            append(log, batch("v" + i));
        }
        flush(log);
        first.checkpoint();
        if (clean) {
            first.close();
        } else {
            disk.processGone();
        }
    }
}
