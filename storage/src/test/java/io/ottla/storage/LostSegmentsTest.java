package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A log of four segments with ten records each loses a file (safety rules R11 and R12). */
class LostSegmentsTest extends LogFixture {
    private static final int BATCH_BYTES = Fixture.batch("v").sizeInBytes();
    private static final Path LIST = FOLDER.resolve(LogNotes.NAME);

    /** What happens to the second segment, and the first offset that it takes. */
    enum Loss {
        DELETED(10),
        EMPTIED(10),
        CUT_BETWEEN_BATCHES(14),
        CUT_WITHIN_A_BATCH(14),
        CUT_AND_WITHOUT_INDEX(14);

        final long from;

        Loss(long from) {
            this.from = from;
        }
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void aHoleIsAnErrorAndTheRestIsServedAfterAStopAndAfterAKill(Loss loss) throws IOException {
        fill();
        lose(loss);
        for (int start = 0; start < 2; start++) {
            reopen();

            assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(loss.from, 20, loss.from));
            assertThat(Fixture.readOnce(log.view(), loss.from - 1, 10_000)).hasSize(1);
            assertThatThrownBy(() -> Fixture.read(log.view(), 0)).isInstanceOf(DamagedLogException.class);
            assertThatThrownBy(() -> Fixture.read(log.view(), 19)).hasMessageContaining(loss.from + " to 19");
            assertThat(Fixture.read(log.view(), 20)).hasSize(20);
            directory.close();
        }
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void aLogThatIsToBeCopiedAgainEndsBeforeTheHoleAndKeepsTheRestAside(Loss loss) throws IOException {
        fill();
        lose(loss);
        reopen();

        log.cuts().cutDamage(NOW);
        follow(at(loss.from, 1, Fixture.batch("v")));
        restart();

        assertThat(log.view().holes()).isEmpty();
        assertThat(Fixture.read(log.view(), 0)).hasSize((int) loss.from + 1);
        assertThat(kept()).containsExactlyElementsOf(offsets(20, 40));
    }

    @Test
    void aCompactedLogIsNotCompactedOverAHoleAndIsCopiedAsAWhole() throws IOException {
        configure(config -> config.cleanupPolicy(Set.of(CleanupPolicy.COMPACT)));
        fill();
        CompactionRig.compact(log, NOW);
        restart();
        assertThat(log.view().holes()).isEmpty();
        fill();
        disk.delete(file(50, SegmentFiles.LOG));
        reopen();

        assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(50, 60, 50));
        assertThat(log.cleanable(NOW).dirtyBytes()).isZero();
        log.cuts().cutDamage(NOW);
        assertThat(log.view().logEndOffset()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOldestSegmentIsMissedUntilItIsCopiedAgainOrGivenUp(boolean copied) throws IOException {
        fill();
        disk.delete(file(0, SegmentFiles.LOG));
        reopen();
        restart();
        assertThat(log.view().logStartOffset()).isZero();
        assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(0, 10, 0));

        if (copied) {
            log.cuts().cutDamage(NOW);
        } else {
            log.cuts().giveUpLostStart();
        }
        restart();

        assertThat(log.view().holes()).isEmpty();
        assertThat(log.view().logStartOffset()).isEqualTo(copied ? 0 : 10);
        assertThat(log.view().logEndOffset()).isEqualTo(copied ? 0 : 40);
    }

    @Test
    void aSegmentFromBeforeACompactionIsSetAsideAndLeavesAHoleUntilItIsPutBackAgain() throws IOException {
        configure(config -> config.cleanupPolicy(Set.of(CleanupPolicy.COMPACT)));
        fill();
        byte[] backup = disk.content(file(0, SegmentFiles.LOG));
        CompactionRig.compact(log, NOW);
        long next = log.view().nextOffset(0);
        directory.close();

        disk.setContent(file(0, SegmentFiles.LOG), backup);
        reopen();
        restart();

        assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(0, next, 0));
        assertThat(kept()).containsExactlyElementsOf(offsets(0, 10));

        directory.close();
        writeFile(file(0, SegmentFiles.LOG), ByteBuffer.wrap(backup));
        reopen();
        assertThat(log.view().holes()).isEmpty();
    }

    @Test
    void whatRetentionHasDeletedIsNotMissedAfterAKill() {
        fill();
        configure(config -> config.retentionBytes(15L * BATCH_BYTES));
        log.deleteExpired(NOW).forEach(Deletion::run);

        reopen();

        assertThat(log.view().logStartOffset()).isEqualTo(20);
        assertThat(log.view().holes()).isEmpty();
    }

    @Test
    void deletingTheRecordsUpToItsEndGivesAHoleUp() throws IOException {
        fill();
        lose(Loss.DELETED);
        reopen();

        log.advanceLogStart(20);
        restart();

        assertThat(log.view().holes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"DELETED, 0", "CUT_BETWEEN_BATCHES, 0", "CUT_WITHIN_A_BATCH, 1", "CUT_AND_WITHOUT_INDEX, 1"})
    void aLogWithoutNotesIsTrustedOnce(Loss loss, int holes) throws IOException {
        fill();
        lose(loss);
        disk.delete(LIST);
        reopen();
        restart();
        assertThat(log.view().holes()).hasSize(holes);

        disk.setContent(file(20, SegmentFiles.LOG), new byte[0]);
        reopen();
        assertThat(log.view().holes()).hasSize(holes + 1).last().isEqualTo(new Hole.MissingRange(20, 30, 20));
    }

    @Test
    void aListWithZerosFromAPowerFailureCountsAsMissing() {
        fill();
        damage(LIST, bytes -> bytes.put(new byte[bytes.limit() - "end\n".length()]));

        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(40);
        assertThat(log.view().holes()).isEmpty();
    }

    @Test
    void aTransactionWhoseMarkerWasInTheHoleIsNotShownAsCommitted() throws IOException {
        Fixture.appendMany(log, 5);
        Fixture.append(log, Fixture.transactional(7, 0, 0, "aborted"));
        roll();
        Fixture.appendMarker(log, Fixture.marker(7, 0, ControlRecordType.ABORT, 0));
        roll();
        Fixture.appendMany(log, 1);
        commitAll();
        directory.close();
        disk.delete(file(6, SegmentFiles.LOG));
        reopen();

        assertThat(log.view().abortedTransactions(0, 5)).contains(List.of());
        assertThatThrownBy(() -> log.view().abortedTransactions(0, 6)).isInstanceOf(DamagedLogException.class);
        assertThat(log.view().abortedTransactions(7, 8)).contains(List.of());
    }

    @Test
    void aLookUpByTimeDoesNotSkipAHole() throws IOException {
        fill();
        lose(Loss.DELETED);
        reopen();

        assertThat(log.view().offsetForTimestamp(NOW + 15).orElseThrow().offset())
                .isEqualTo(10);
        assertThat(log.view().offsetForTimestamp(NOW + 25).orElseThrow().offset())
                .isEqualTo(25);
    }

    @Test
    void segmentsBehindALossAboveTheRecoveryPointAreKeptAside() throws IOException {
        fill();
        lose(Loss.DELETED);
        disk.delete(ROOT.resolve(DirectoryCheckpoints.RECOVERY_POINTS));

        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(10);
        assertThat(kept()).containsExactlyElementsOf(offsets(20, 40));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "10, 10", "15, 15", "34, 34", "35, 40", "39, 40"})
    void onlyACutOfCommittedRecordsKeepsThemAside(long offset, long keptFrom) throws IOException {
        append(40);

        log.cuts().truncateTo(offset, 35, NOW);

        assertThat(Fixture.read(log.view(), 0)).hasSize((int) offset);
        assertThat(kept()).containsExactlyElementsOf(offsets(keptFrom, 40));
        directory.strays().deleteOlderThan(NOW + 1_000);
        assertThat(kept()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "50, 40"})
    void aRestartKeepsTheRecordsUnlessRetentionHasOvertakenThem(long offset, long keptFrom) throws IOException {
        fill();

        log.cuts().restartAt(offset, 40, NOW);

        assertThat(log.view().logEndOffset()).isEqualTo(offset);
        assertThat(kept()).containsExactlyElementsOf(offsets(keptFrom, 40));
    }

    /** Forty more records, committed and on disk. */
    private void fill() {
        append(40);
        commitAll();
        Fixture.flush(log);
        directory.checkpoint();
    }

    private void append(int records) {
        configure(config -> config.segmentBytes(10 * BATCH_BYTES).indexIntervalBytes(100));
        for (int i = 0; i < records; i++) {
            Fixture.append(log, Fixture.batchAt(NOW + i, "v"));
        }
    }

    private void lose(Loss loss) throws IOException {
        Path file = file(10, SegmentFiles.LOG);
        int bytes = (int) (loss.from - 10) * BATCH_BYTES;
        switch (loss) {
            case DELETED -> disk.delete(file);
            case EMPTIED, CUT_BETWEEN_BATCHES -> disk.setContent(file, Arrays.copyOf(disk.content(file), bytes));
            case CUT_WITHIN_A_BATCH, CUT_AND_WITHOUT_INDEX ->
                disk.setContent(file, Arrays.copyOf(disk.content(file), bytes + BATCH_BYTES - 3));
        }
        if (loss == Loss.CUT_AND_WITHOUT_INDEX) {
            disk.delete(file(10, SegmentFiles.OFFSET_INDEX));
        }
    }

    /** The offsets of the whole batches in stray folders. */
    private List<Long> kept() throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (DirectoryEntry folder : disk.list(ROOT)) {
            if (folder.name().endsWith("-stray")) {
                for (DirectoryEntry file : disk.list(ROOT.resolve(folder.name()))) {
                    byte[] content = disk.content(ROOT.resolve(folder.name()).resolve(file.name()));
                    MemoryRecords.readableRecords(ByteBuffer.wrap(content))
                            .records()
                            .forEach(record -> offsets.add(record.offset()));
                }
            }
        }
        return offsets.stream().sorted().toList();
    }

    private static List<Long> offsets(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }
}
