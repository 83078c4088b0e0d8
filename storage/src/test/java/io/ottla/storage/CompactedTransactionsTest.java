package io.ottla.storage;

import static io.ottla.storage.CompactionRig.COMPACTED;
import static io.ottla.storage.CompactionRig.compact;
import static io.ottla.storage.CompactionRig.put;
import static io.ottla.storage.CompactionRig.records;
import static io.ottla.storage.CompactionRig.seal;
import static io.ottla.storage.CompactionRig.table;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.marker;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.TransactionIndex;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A producer's committed records count in a compaction, also when an earlier compaction has passed one of its aborts. */
class CompactedTransactionsTest {
    private static final long PRODUCER = 7;

    private final InMemoryDisk disk = new InMemoryDisk();
    private final PartitionLog log = Fixture.open(
            Fixture.directory(disk), COMPACTED.toBuilder().deleteRetentionMs(0).build());
    private int sequence;

    @BeforeEach
    void compactAnAbortedTransaction() {
        put(log, "tea", "old");
        transaction("aborted", ControlRecordType.ABORT);
        sealAndCompact();
    }

    @Test
    void aCommittedValueSupersedesTheOldOne() {
        transaction("new", ControlRecordType.COMMIT);

        sealAndCompact();

        assertThat(records(log.view()))
                .extracting(CompactionRig.Kept::value)
                .contains("new")
                .doesNotContain("old");
    }

    @Test
    void aDeletedKeyStaysDeletedWhenItsTombstoneExpires() {
        transaction(null, ControlRecordType.COMMIT);

        sealAndCompact();
        sealAndCompact();

        assertThat(table(records(log.view()))).doesNotContainKey("tea");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWrongIndexStopsTheCompactionUntilACheckHasRebuiltIt(boolean markerInALaterSegment) throws IOException {
        transaction("committed", ControlRecordType.COMMIT);
        write("aborted");
        if (markerInALaterSegment) {
            seal(log);
        }
        Fixture.appendMarker(log, marker(PRODUCER, 0, ControlRecordType.ABORT, 0));
        TransactionIndex index =
                log.view().segment(log.view().segmentCount() - 1).segment().aborted();
        log.updateHighWatermark(log.view().logEndOffset());
        if (!markerInALaterSegment) {
            seal(log);
        }
        // The checksum fits, as if the file had been damaged before that was first noted.
        AbortedTransaction last = index.read(index.count()).orElseThrow().get(index.count() - 1);
        index.truncateTo(index.count() - 1);
        index.append(
                new AbortedTransaction(PRODUCER + 1, last.firstOffset(), last.lastOffset(), last.lastStableOffset()));

        assertThatThrownBy(() -> compact(log, NOW)).hasMessageContaining(".txnindex");

        log.view()
                .segmentBytes()
                .keySet()
                .forEach(log.repair(change -> log.applyRepair(change, NOW), bytes -> {})::check);
        compact(log, NOW);
        assertThat(table(records(log.view()))).containsEntry("tea", "committed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderSnapshotReopensNoTransactionWhoseMarkerIsCompactedAway(boolean isStillOpen) {
        log.updateConfig(log.config().toBuilder().segmentBytes(2_000).build());
        write("committed");
        long start = log.view().logEndOffset() - 1;
        while (log.view().segmentCount() < 6) {
            put(log, "key" + log.view().logEndOffset(), "x".repeat(300));
        }
        if (!isStillOpen) {
            Fixture.appendMarker(log, marker(PRODUCER, 0, ControlRecordType.COMMIT, 0));
            put(log, "tea", "newer");
            log.expireProducers(NOW, 0);
        }
        IntStream.range(0, 3).forEach(round -> sealAndCompact());
        disk.processGone();
        disk.files().stream()
                .filter(file -> file.toString().endsWith(".snapshot") && disk.content(file).length > 0)
                .filter(file -> SegmentFiles.offset(file.getFileName().toString(), ".snapshot")
                                .orElseThrow()
                        > start + 10)
                .forEach(file -> disk.setContent(file, new byte[20]));

        PartitionLog opened = Fixture.open(Fixture.directory(disk), log.config());
        opened.updateHighWatermark(opened.view().logEndOffset());

        assertThat(opened.view().lastStableOffset())
                .isEqualTo(isStillOpen ? start : opened.view().logEndOffset());
    }

    private void transaction(@Nullable String value, ControlRecordType end) {
        write(value);
        Fixture.appendMarker(log, marker(PRODUCER, 0, end, 0));
    }

    private void write(@Nullable String value) {
        SimpleRecord record =
                new SimpleRecord(NOW, "tea".getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
        Fixture.append(
                log, MemoryRecords.withTransactionalRecords(Compression.NONE, PRODUCER, (short) 0, sequence++, record));
    }

    private void sealAndCompact() {
        seal(log);
        compact(log, NOW);
    }
}
