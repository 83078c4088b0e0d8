package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.repair.IndexFault;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A check compares indexes and leader epochs with the batches, and rebuilds them (safety rule R11). */
class IndexRepairTest extends DamagedLogFixture {
    private static final Path EPOCHS = FOLDER.resolve(LeaderEpochFile.NAME);

    @Test
    void anIntactLogHasNoFault() {
        assertThat(faults()).isEmpty();
    }

    /** The bytes are the last ones of producer, first offset, last offset and last stable offset. */
    @ParameterizedTest
    @CsvSource({"9, 4", "17, 1", "17, 8", "25, 1", "33, 64"})
    void aWrongTransactionIndexIsRebuilt(int at, int mask) {
        flipIn(file(10, SegmentFiles.TRANSACTION_INDEX), at, mask);

        assertRebuilt("10.txnindex");
    }

    /** The first byte is the version, which no reader looks at. */
    @ParameterizedTest
    @CsvSource({"9, true", "9, false", "0, false"})
    void aTransactionIndexThatChangesWhileTheLogIsOpenFailsReadsUntilItIsRebuilt(int at, boolean restarted) {
        if (restarted) {
            restart();
        }
        flipIn(file(10, SegmentFiles.TRANSACTION_INDEX), at, 4);

        assertThatThrownBy(() -> log.view().abortedTransactions(0, END))
                .hasStackTraceContaining("10.txnindex has changed");
        assertThat(repair().findUnreadableIndexes()).containsExactly(10L);
        assertRebuilt("10.txnindex");
    }

    @Test
    void aTransactionIndexThatCannotBeReadIsNamed() {
        assertThat(repair().findUnreadableIndexes()).isEmpty();
        disk.beforeNext(FileAccess.READ, ".txnindex", failure("Input/output error"));
        assertThat(repair().findUnreadableIndexes()).containsExactly(10L);

        disk.beforeNext(FileAccess.READ, ".txnindex", failure("Input/output error"));
        assertRebuilt("10.txnindex");
    }

    @Test
    void aWrongTimeIndexDoesNotMoveALookup() {
        damage(file(10, SegmentFiles.TIME_INDEX), bytes -> bytes.putLong(0, NOW));
        restart();

        assertThat(log.view().offsetForTimestamp(NOW + 11).orElseThrow().offset())
                .isEqualTo(11);
    }

    @Test
    void aWrongOffsetIndexHidesNoAbortedTransaction() {
        Path index = file(0, SegmentFiles.OFFSET_INDEX);
        damage(index, bytes -> bytes.putInt(bytes.limit() - 8, 5).putInt(bytes.limit() - 4, position(9)));
        restart();
        LogSlice slice = Fixture.slice(log.view().read(0, position(9), END, true));

        assertThat(log.view().abortedTransactions(0, slice, END)).contains(aborted);
        slice.release();
    }

    @ParameterizedTest
    @CsvSource({".index, 3, 4", ".index, 7, 1", ".timeindex, 7, 1", ".timeindex, 11, 4"})
    void aWrongSparseIndexIsRebuilt(String kind, int at, int mask) {
        flipIn(file(10, kind), at, mask);
        restart();

        assertRebuilt("10" + kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {".txnindex", ".index", ".timeindex"})
    void anIndexThatIsDeletedWhileTheLogIsOpenIsRebuilt(String kind) throws IOException {
        disk.delete(file(10, kind));

        assertRebuilt("10" + kind);
    }

    @Test
    void aTimeIndexWithoutItsLastEntryIsRebuilt() {
        Path index = file(10, SegmentFiles.TIME_INDEX);
        disk.setContent(index, Arrays.copyOf(disk.content(index), 12));
        restart();

        assertRebuilt("10.timeindex");
    }

    @Test
    void theActiveSegmentIsSealedForItsNewIndex() {
        List<AbortedTransaction> all = abortInTheActiveSegment();
        flipIn(file(30, SegmentFiles.TRANSACTION_INDEX), 9, 4);

        assertThat(faults()).singleElement().matches(IndexFault::rebuilt);

        assertThat(log.view().abortedTransactions(0, END + 2)).contains(all);
    }

    @ParameterizedTest
    @CsvSource({"10, missing", "10, short", "10, wrong", "30, missing", "30, short", "30, wrong"})
    void aStartRebuildsATransactionIndexThatHasChanged(long segment, String how) throws IOException {
        List<AbortedTransaction> all = abortInTheActiveSegment();
        directory.close();
        Path index = file(segment, SegmentFiles.TRANSACTION_INDEX);
        switch (how) {
            case "missing" -> disk.delete(index);
            case "short" -> disk.setContent(index, Arrays.copyOf(disk.content(index), 20));
            default -> flipIn(index, 9, 4);
        }

        reopen();

        assertThat(log.view().abortedTransactions(0, END + 2)).contains(all);
    }

    @ParameterizedTest
    @CsvSource({"'5 40', '5 41', true", "'5 40', '5 38', true", "'5 40', '4 40', true", "'5 40', '5 41', false"})
    void wrongLeaderEpochsAreTakenFromTheBatches(String right, String wrong, boolean restarted) {
        List<EpochStart> epochs = writeInTwoMoreEpochs();
        String text = new String(disk.content(EPOCHS), StandardCharsets.UTF_8);
        disk.setContent(EPOCHS, Fixture.bytes(text.replace(right, wrong)));
        if (restarted) {
            restart();
        }

        assertThat(faults()).singleElement().matches(IndexFault::rebuilt);

        restart();
        assertThat(log.view().epochStarts()).isEqualTo(epochs);
    }

    @Test
    void theDamagedEpochOfOneBatchIsRestoredIfItsNeighboursAndTheCheckpointAgree() {
        writeInTwoMoreEpochs();
        byte[] intact = disk.content(file(10, SegmentFiles.LOG));
        flipIn(file(10, SegmentFiles.LOG), position(13) + 14, 1);

        assertThat(faults()).singleElement().matches(IndexFault::rebuilt);

        assertThat(disk.content(file(10, SegmentFiles.LOG))).isEqualTo(intact);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aNegativeEpochIsDamageToo(int segment) {
        writeInTwoMoreEpochs();
        byte[] intact = disk.content(file(segment, SegmentFiles.LOG));
        flipIn(file(segment, SegmentFiles.LOG), 12, 0x80);

        assertThat(faults()).singleElement().matches(IndexFault::rebuilt);

        assertThat(disk.content(file(segment, SegmentFiles.LOG))).isEqualTo(intact);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDamagedEpochsOfTheLastBatchOrOfSeveralAreReportedAndNotBelieved(boolean last) {
        List<EpochStart> epochs = writeInTwoMoreEpochs();
        Path segment = file(last ? 30 : 10, SegmentFiles.LOG);
        List<Integer> positions = last
                ? List.of(disk.content(segment).length - batches.get(0L).length)
                : List.of(position(13), position(15));
        positions.forEach(position -> flipIn(segment, position + 14, 1));

        assertThat(faults()).singleElement().matches(fault -> !fault.rebuilt());

        assertThat(log.view().epochStarts()).isEqualTo(epochs);
    }

    /** Epoch 9 has no batch. */
    private List<EpochStart> writeInTwoMoreEpochs() {
        for (int offset = END; offset < END + 4; offset++) {
            follow(at(offset, offset < END + 2 ? 5 : 7, Fixture.batchAt(NOW, "v")));
        }
        log.startLeaderEpoch(9);
        return log.view().epochStarts();
    }

    private List<AbortedTransaction> abortInTheActiveSegment() {
        Fixture.append(log, Fixture.transactional(8, 0, 0, "aborted"));
        Fixture.appendMarker(log, Fixture.marker(8, 0, ControlRecordType.ABORT, 0));
        commitAll();
        return log.view().abortedTransactions(0, END + 2).orElseThrow();
    }

    private void flipIn(Path file, int at, int mask) {
        damage(file, bytes -> bytes.put(at, (byte) (bytes.get(at) ^ mask)));
    }

    private void assertRebuilt(String name) {
        assertThat(faults())
                .singleElement()
                .matches(fault -> fault.rebuilt() && fault.reason().contains(name));
        assertThat(log.view().abortedTransactions(0, END)).contains(aborted);
        disk.powerGone();
        reopen();
        assertThat(faults()).isEmpty();
        assertWhole();
    }

    private List<IndexFault> faults() {
        LogRepair repair = repair();
        log.view().segmentBytes().keySet().forEach(repair::check);
        return repair.indexFaults();
    }
}
