package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.storage.LogRepair.Outcome;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.simulated.FileAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Safety rule R11 for a log of four segments with ten batches each. A transaction begins at offset 8, and is aborted at 15. */
class LogRepairTest extends LogFixture {
    private static final long NOW = Fixture.NOW;
    private static final int END = 40;

    /** Every batch as it was written, by its offset. */
    private final TreeMap<Long, byte[]> batches = new TreeMap<>();

    private List<AbortedTransaction> aborted;

    /** What happens to the second segment, and the offsets that it takes. */
    enum Harm {
        FLIPPED_VALUE(13, 14),
        FLIPPED_LENGTH(13, 14),
        RAISED_OFFSET(13, 14),
        LOWERED_OFFSET(13, 14),
        FIRST_BATCH(10, 11),
        LAST_BATCH(19, 20),
        ZEROED(12, 17),
        SHORTENED(14, 20),
        EMPTIED(10, 20),
        DELETED(10, 20);

        final long from;
        final long to;

        Harm(long from, long to) {
            this.from = from;
            this.to = to;
        }
    }

    @BeforeEach
    void fill() {
        configure(config -> config.indexIntervalBytes(250));
        for (int offset = 0; offset < END; offset++) {
            if (offset == 15) {
                Fixture.appendMarker(log, Fixture.marker(7, 0, ControlRecordType.ABORT, 0));
            } else {
                Fixture.append(
                        log,
                        offset == 8 ? Fixture.transactional(7, 0, 0, "aborted") : Fixture.batchAt(NOW + offset, "v"));
            }
            if (offset % 10 == 9 && offset < END - 1) {
                roll();
            }
        }
        commitAll();
        Fixture.flush(log);
        directory.checkpoint();
        restart();
        LongStream.of(0, 10, 20, 30).forEach(this::noteBatches);
        aborted = log.view().abortedTransactions(0, END).orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(Harm.class)
    void exactlyTheDamagedOffsetsAreAnErrorUntilTheyAreCopied(Harm harm) throws IOException {
        harm(harm);
        assertThatThrownBy(() ->
                        LongStream.range(10, 20).forEach(offset -> log.view().readAhead(offset, 10_000, END, true)))
                .isInstanceOf(StorageException.class);

        checkAll();

        assertServesAllBut(offset -> offset >= harm.from && offset < harm.to);
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        assertWhole();
    }

    @ParameterizedTest
    @EnumSource(Harm.class)
    void damageIsRememberedAndRepairedAfterARestart(Harm harm) throws IOException {
        harm(harm);
        checkAll();

        restart();

        assertServesAllBut(offset -> offset >= harm.from && offset < harm.to);
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        assertWhole();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHoleShrinksByWhatTheOthersHaveAndIsFilledFromSeveral(boolean restarted) throws IOException {
        harm(Harm.DELETED);
        checkAll();
        if (restarted) {
            restart();
        }

        assertThat(fillAll(offset -> offset != 13)).containsOnly(Outcome.NOT_YET);
        assertServesAllBut(offset -> offset >= 13 && offset < 20);

        Hole rest = log.view().holes().get(0);
        assertThat(repair().fill(rest, List.of(source(offset -> offset % 2 == 0), source(offset -> offset % 2 == 1))))
                .isEqualTo(Outcome.FILLED);
        assertWhole();
    }

    @Test
    void anyFlippedBitOutsideOfALeaderEpochIsFoundAndRepaired() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            long offset = random.nextInt(END - 10);
            int at = random.nextInt(batches.get(offset).length);
            boolean isEpoch = at >= 12 && at < 16;
            if (!isEpoch) {
                flip(offset, at, 1 << random.nextInt(8));
                checkAll();

                assertServesAllBut(other -> other == offset);
                assertThat(fillAll(any -> true)).containsOnly(Outcome.FILLED);
            }
        }
        assertWhole();
    }

    @Test
    void theLostOldestSegmentIsCopiedFromTheLogStart() throws IOException {
        log.advanceLogStart(3);
        directory.close();
        disk.delete(file(0, SegmentFiles.LOG));
        reopen();

        assertThat(fillAll(offset -> offset >= 3)).containsOnly(Outcome.FILLED);

        restart();
        assertThat(log.view().holes()).isEmpty();
        assertThat(Fixture.read(log.view(), 3)).hasSize(END - 3);
    }

    @Test
    void aDamagedActiveSegmentIsSealedSoThatLaterRecordsSurviveACrash() {
        flip(33, 65, 1);
        checkAll();
        Fixture.appendMany(log, 1);
        Fixture.flush(log);
        directory.checkpoint();

        reopen();

        assertThat(log.view().holes()).extracting(Hole::from).containsExactly(33L);
        assertThat(log.view().logEndOffset()).isEqualTo(END + 1);
    }

    @Test
    void batchesOfAnotherHistoryAreNotTaken() throws IOException {
        harm(Harm.FLIPPED_VALUE);
        checkAll();
        ByteBuffer.wrap(batches.get(13L)).putInt(12, 99);

        assertThat(fillAll(offset -> true)).containsOnly(Outcome.NEEDS_COPY);

        log.cuts().cutDamage(NOW);
        assertThat(log.view().holes()).isEmpty();
        assertThat(log.view().logEndOffset()).isEqualTo(10);
    }

    @Test
    void aDamagedCopyIsNotTaken() throws IOException {
        harm(Harm.FLIPPED_VALUE);
        checkAll();
        batches.get(13L)[65] ^= 2;

        assertThat(fillAll(offset -> true)).containsOnly(Outcome.NOT_YET);
    }

    @Test
    void aReadErrorThatPassesIsNoDamage() {
        disk.beforeNext(FileAccess.READ, "10.log", file -> {
            throw new IOException("Input/output error");
        });

        checkAll();

        assertThat(log.view().holes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {12, 14, 17, 18})
    void aTruncationTakesTheHoleAlongOrLeavesItWhole(long offset) throws IOException {
        harm(Harm.ZEROED);
        checkAll();

        log.truncateTo(offset);

        assertThat(log.view().logEndOffset()).isEqualTo(offset == 18 ? 18 : 12);
        assertThat(log.view().holes()).hasSize(offset == 18 ? 1 : 0);
        Fixture.appendMany(log, 1);
        assertThat(Fixture.read(log.view(), log.view().logEndOffset() - 1)).hasSize(1);
    }

    @Test
    void aRepairThatATruncationOvertakesChangesNothing() throws IOException {
        harm(Harm.ZEROED);
        checkAll();
        Hole hole = log.view().holes().get(0);
        LogRepair.Source late = offset -> {
            log.truncateTo(11);
            return source(any -> true).read(offset);
        };

        assertThat(repair().fill(hole, List.of(late))).isEqualTo(Outcome.NOT_YET);

        assertThat(disk.content(file(10, SegmentFiles.LOG))).isEqualTo(batches.get(10L));
    }

    @Test
    void aCheckThatATruncationOvertakesFindsNothing() {
        flip(37, 65, 1);
        LogRepair overtaken = log.repair(
                mend -> {
                    log.truncateTo(35);
                    return log.mend(mend, NOW);
                },
                bytes -> {});

        assertThat(overtaken.check(30)).isEmpty();
        assertThat(log.view().holes()).isEmpty();
    }

    @Test
    void flushedRecordsThatARecoveryCutsAreKeptAside() throws IOException {
        harm(Harm.FLIPPED_VALUE);
        byte[] damaged = disk.content(file(10, SegmentFiles.LOG));
        disk.delete(file(10, SegmentFiles.OFFSET_INDEX));

        reopen();

        assertThat(disk.files().stream()
                        .filter(file -> file.getParent().toString().endsWith("-stray"))
                        .map(disk::content))
                .containsExactly(Arrays.copyOfRange(damaged, position(13), damaged.length));
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        assertWhole();
    }

    @Test
    void aRecoveryKnowsTheTransactionsThatAreOpenBehindAHole() throws IOException {
        abortAcrossAHole();
        directory.close();
        disk.delete(file(40, SegmentFiles.OFFSET_INDEX));
        reopen();

        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);

        assertThat(log.view().abortedTransactions(41, 44).orElseThrow())
                .extracting(AbortedTransaction::firstOffset)
                .containsExactly(41L);
    }

    @Test
    void aHoleWithTransactionsIsNotFilledIfARecoveryCouldNotKnowThem() throws IOException {
        abortAcrossAHole();
        directory.close();
        disk.delete(file(40, SegmentFiles.OFFSET_INDEX));
        disk.delete(file(42, SegmentFiles.SNAPSHOT));
        reopen();

        assertThat(fillAll(offset -> true)).containsOnly(Outcome.NEEDS_COPY);
    }

    @Test
    void aHoleWithTransactionsIsNotFilledIfATruncationHasPassedOverIt() throws IOException {
        harm(Harm.ZEROED);
        checkAll();

        log.truncateTo(18);

        assertThat(fillAll(offset -> true)).containsOnly(Outcome.NEEDS_COPY);
    }

    @Test
    void aMissingSegmentThatHoldsTheLogStartNeedsACopy() throws IOException {
        harm(Harm.DELETED);
        restart();
        log.advanceLogStart(13);

        assertThat(fillAll(offset -> offset >= 13)).containsOnly(Outcome.NEEDS_COPY);
    }

    @Test
    void oneUnreadableFileIsNoFailureOfTheDisk() {
        disk.beforeNext(FileAccess.READ, "10.log", file -> {
            throw new IOException("Input/output error");
        });

        assertThatThrownBy(() -> bytesAt(13))
                .isInstanceOf(StorageException.class)
                .matches(failure -> !directory.isFailedBy(failure));
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aCompactedLogThatIsEmptiedHalfwayIsStillDamaged(int steps) throws IOException {
        harm(Harm.DELETED);
        restart();
        configure(config -> config.cleanupPolicy(Set.of(CleanupPolicy.COMPACT)));
        disk.dieAfter(steps);
        catchThrowable(() -> log.cuts().cutDamage(NOW));
        disk.dieAfter(Long.MAX_VALUE);

        reopen();

        assertThat(log.view())
                .matches(view -> view.sizeInBytes() == 0 || !view.holes().isEmpty());
    }

    static IntStream steps() {
        return IntStream.range(0, 40);
    }

    /** A transaction begins at 41, in a damaged batch that ends its segment. It is aborted at 43. */
    private void abortAcrossAHole() {
        roll();
        Fixture.append(log, Fixture.batchAt(NOW, "v"));
        Fixture.append(log, Fixture.transactional(9, 0, 0, "aborted"));
        roll();
        Fixture.append(log, Fixture.transactional(9, 0, 1, "aborted"));
        Fixture.appendMarker(log, Fixture.marker(9, 0, ControlRecordType.ABORT, 0));
        commitAll();
        noteBatches(40);
        flip(41, 65, 1);
    }

    private void noteBatches(long base) {
        ByteBuffer bytes = ByteBuffer.wrap(disk.content(file(base, SegmentFiles.LOG)));
        for (int at = 0; at < bytes.limit(); at += BatchHeader.sizeInBytes(bytes, at)) {
            batches.put(
                    BatchHeader.baseOffset(bytes, at),
                    Arrays.copyOfRange(bytes.array(), at, at + BatchHeader.sizeInBytes(bytes, at)));
        }
    }

    /** The manual's steps. */
    @Test
    void cuttingTheDamagedBytesOutGivesTheirRecordsUp() throws IOException {
        harm(Harm.FLIPPED_VALUE);
        checkAll();
        Hole.Damage damage = log.view().holes().get(0).damage();
        directory.close();
        Path file = file(10, SegmentFiles.LOG);
        byte[] old = disk.content(file);
        ByteBuffer cut = ByteBuffer.allocate(old.length - (damage.end() - damage.start()));
        disk.setContent(
                file,
                cut.put(old, 0, damage.start())
                        .put(old, damage.end(), old.length - damage.end())
                        .array());
        disk.delete(file(10, SegmentFiles.OFFSET_INDEX));
        disk.delete(FOLDER.resolve(SealedSegmentsFile.NAME));

        reopen();
        checkAll();

        assertThat(log.view().holes()).isEmpty();
        assertThat(Fixture.read(log.view(), 0)).hasSize(END - 1);
    }

    private void assertServesAllBut(LongPredicate lost) {
        for (long offset = 0; offset < END; offset++) {
            long from = offset;
            if (lost.test(offset)) {
                assertThatThrownBy(() -> bytesAt(from)).as("offset %d", offset).isInstanceOf(DamagedLogException.class);
            } else {
                log.view().readAhead(offset, 10_000, END, false);
                ByteBuffer served = bytesAt(offset);
                assertThat(served.remaining()).isPositive();
                for (long next = offset;
                        served.remaining() >= batches.getOrDefault(next, new byte[10_000]).length;
                        next++) {
                    byte[] batch = new byte[batches.get(next).length];
                    served.get(batch);
                    assertThat(batch)
                            .as("offset %d, read from %d", next, offset)
                            .isEqualTo(batches.get(next));
                }
            }
        }
    }

    /** Also after a power failure. */
    private void assertWhole() {
        for (int start = 0; start < 2; start++) {
            checkAll();
            assertThat(log.view().holes()).isEmpty();
            assertServesAllBut(offset -> false);
            assertThat(log.view().abortedTransactions(0, END)).contains(aborted);
            assertThat(log.view().offsetForTimestamp(NOW + 17).orElseThrow().offset())
                    .isEqualTo(17);
            Fixture.flush(log);
            disk.powerGone();
            reopen();
        }
    }

    private ByteBuffer bytesAt(long offset) {
        LogSlice slice = ((ReadResult.Read) log.view().read(offset, 10_000, END, true)).slice();
        ByteBuffer bytes = ByteBuffer.allocate(slice.length());
        slice.copyTo(bytes);
        slice.release();
        return bytes.flip();
    }

    private void harm(Harm harm) throws IOException {
        Path file = file(10, SegmentFiles.LOG);
        switch (harm) {
            case FLIPPED_VALUE, FIRST_BATCH, LAST_BATCH -> flip(harm.from, 65, 1);
            case FLIPPED_LENGTH -> flip(harm.from, 10, 1);
            case RAISED_OFFSET -> flip(harm.from, 7, 2);
            case LOWERED_OFFSET -> flip(harm.from, 7, 1);
            case ZEROED -> damage(file, bytes -> bytes.put(position(12) + 30, new byte[position(16) - position(12)]));
            case SHORTENED -> disk.setContent(file, Arrays.copyOf(disk.content(file), position(14) + 30));
            case EMPTIED -> disk.setContent(file, new byte[0]);
            case DELETED -> disk.delete(file);
        }
    }

    private void flip(long offset, int at, int mask) {
        int position = position(offset) + at;
        damage(
                file(offset / 10 * 10, SegmentFiles.LOG),
                bytes -> bytes.put(position, (byte) (bytes.get(position) ^ mask)));
    }

    private int position(long offset) {
        return batches.subMap(offset / 10 * 10, offset).values().stream()
                .mapToInt(batch -> batch.length)
                .sum();
    }

    private void checkAll() {
        log.view().segmentBytes().keySet().forEach(repair()::check);
    }

    private List<Outcome> fillAll(LongPredicate has) {
        List<Outcome> outcomes = new ArrayList<>();
        log.view().holes().forEach(hole -> outcomes.add(repair().fill(hole, List.of(source(has)))));
        return outcomes;
    }

    private LogRepair repair() {
        return log.repair(mend -> log.mend(mend, NOW), bytes -> {});
    }

    /** A replica that sends up to three of the batches that it has, and the first bytes of another. */
    private LogRepair.Source source(LongPredicate has) {
        return offset -> {
            ByteBuffer bytes = ByteBuffer.allocate(1_000);
            LongStream.range(offset, Math.min(batches.size(), offset + 3))
                    .takeWhile(has)
                    .forEach(next -> bytes.put(batches.get(next)));
            return bytes.put(batches.get(0L), 0, 62).flip();
        };
    }
}
