package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.appendMarker;
import static io.ottla.storage.Fixture.batchAt;
import static io.ottla.storage.Fixture.marker;
import static io.ottla.storage.Fixture.slice;
import static io.ottla.storage.Fixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.OffsetAndTimestamp;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/** What "the newest", "the oldest" and "all" mean where entries are markers, or records without a timestamp. */
class NewestRecordsTest {
    private static final long SECOND = 1_000;
    private static final LogConfig FIFTEEN_SECONDS =
            LogConfig.builder().retentionMs(15 * SECOND).fileDeleteDelayMs(0).build();

    private final PartitionLog log = Fixture.newLog(FIFTEEN_SECONDS);

    @Test
    void aMarkerMayBeTheNewestEntry() {
        append(log, transactional(7, 0, 0, "a"));
        MemoryRecords commit = MemoryRecords.withEndTransactionMarker(
                NOW + 5, 7, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 1));
        appendMarker(log, commit);

        assertThat(log.view().maxTimestamp()).map(OffsetAndTimestamp::offset).hasValue(1L);
        assertThat(log.view().offsetForTimestamp(NOW + 1))
                .map(OffsetAndTimestamp::offset)
                .hasValue(1L);
    }

    @Test
    void theNewestRecordIsOneThatCanBeRead() {
        append(log, batchAt(NOW + 9, "deleted"));
        append(log, batchAt(NOW + 3, "a"));
        append(log, batchAt(NOW + 1, "b"));
        log.updateHighWatermark(3);

        log.advanceLogStart(1);

        assertThat(log.view().maxTimestamp()).hasValue(new OffsetAndTimestamp(1, NOW + 3, 1));
    }

    @Test
    void recordsWithoutATimestampAreAsOldAsTheLastWriteOfTheirSegment() {
        append(log, 0);
        for (int second = 13; second <= 18; second++) {
            append(log, second);
        }
        log.updateHighWatermark(7);

        assertThat(log.deleteExpired(NOW + 19 * SECOND)).isEmpty();
        assertThat(log.deleteExpired(NOW + 34 * SECOND)).hasSize(1);
    }

    @Test
    void onlyTheAbortedTransactionsOfWhatWasReadAreTold() {
        for (int i = 0; i < 300; i++) {
            append(log, transactional(i, 0, 0, "a"));
            appendMarker(log, marker(i, 0, ControlRecordType.ABORT, 1));
        }
        log.updateHighWatermark(600);
        LogView view = log.view();

        LogSlice few = slice(view.read(0, 200, 600, true));
        LogSlice all = slice(view.read(0, Integer.MAX_VALUE, 600, true));

        assertThat(view.abortedTransactions(0, few, 600).orElseThrow()).hasSizeBetween(2, 50);
        assertThat(view.abortedTransactions(0, all, 600).orElseThrow()).hasSize(300);
        assertThat(view.abortedTransactions(0, all, 20).orElseThrow()).hasSize(10);
    }

    private static void append(PartitionLog log, int second) {
        log.appendAsLeader(batchAt(-1, "v" + second), AppendContext.client(1, NOW + second * SECOND));
    }

    private static void append(PartitionLog log, MemoryRecords records) {
        Fixture.append(log, records);
    }
}
