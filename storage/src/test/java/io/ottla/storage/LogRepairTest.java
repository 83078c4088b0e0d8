package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.repair.LogRepair.Outcome;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks find exactly the damaged offsets, and repairs take only the batches that were there (safety rule R11). */
class LogRepairTest extends DamagedLogFixture {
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

    /** The reader begins at the damaged batch, and takes only one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8, 16, 64})
    void noReaderSkipsABatchWhoseOffsetIsWrong(int mask) {
        for (long offset = 10; offset < 20; offset++) {
            long wanted = offset;
            flip(offset, 7, mask);
            restart();

            assertThatThrownBy(() -> log.view().readAhead(wanted, 1, END, false))
                    .as("offset %d", offset)
                    .isInstanceOf(StorageException.class);

            flip(offset, 7, mask);
        }
    }

    /** Bytes 23 to 26 of a batch tell how many offsets it has. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noReaderSkipsTheRestOfABatchThatSeemsShorter(boolean isLastOfSegment) {
        roll();
        Fixture.append(log, Fixture.batch("a", "b", "c", "d"));
        if (isLastOfSegment) {
            roll();
        }
        Fixture.appendMany(log, 1);
        roll();
        commitAll();
        damage(file(END, SegmentFiles.LOG), bytes -> bytes.put(26, (byte) 1));

        assertThatThrownBy(() -> log.view().read(END + 2, 10_000, END + 5, true))
                .isInstanceOf(StorageException.class);
    }

    @Test
    void aWrongDigitInTheNotedSizesCostsNoSegment() {
        directory.close();
        Path noted = file(0, SegmentFiles.LOG).resolveSibling(LogNotes.NAME);
        String text = new String(disk.content(noted), StandardCharsets.UTF_8);
        disk.setContent(noted, text.replaceFirst("whole 0 \\d", "whole 0 0").getBytes(StandardCharsets.UTF_8));

        reopen();

        assertWhole();
    }

    @Test
    void aHoleThatNobodyCanFillDoesNotKeepALaterOneOpen() throws IOException {
        flip(3, 65, 1);
        checkAll();
        directory.close();
        disk.delete(file(20, SegmentFiles.LOG));
        reopen();

        assertThat(fillAll(offset -> offset != 3)).containsExactly(Outcome.NOT_YET, Outcome.FILLED);

        assertServesAllBut(offset -> offset == 3);
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        assertWhole();
    }

    @ParameterizedTest
    @ValueSource(strings = {LeaderEpochFile.NAME, LogNotes.NAME})
    void aSalvageRebuildsASmallFileThatCannotBeRead(String name) {
        directory.close();
        directory = Fixture.directory(disk);
        disk.beforeNext(FileAccess.READ, name, failure("Input/output error"));
        assertThatThrownBy(() -> Fixture.open(directory, log.config())).hasStackTraceContaining(name);
        disk.beforeNext(FileAccess.READ, name, failure("Input/output error"));

        log = directory.openLogWithoutUnreadable(Fixture.PARTITION, Fixture.TOPIC_ID, log.config(), NOW);

        assertThat(log.view().epochOf(17)).isPresent();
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
    void damageBelowTheLogStartIsNotReported() throws IOException {
        harm(Harm.FLIPPED_VALUE);
        assertThat(repair().check(10)).hasSize(1);

        log.advanceLogStart(14);

        assertThat(repair().check(10)).isEmpty();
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
    void aReplicaMustServeAllThatANewCopyWouldGiveUp() throws IOException {
        harm(Harm.FLIPPED_VALUE);
        checkAll();
        assertThat(repair().findLacking(source(offset -> offset != 4), 0, Long.MAX_VALUE))
                .isEmpty();

        configure(config -> config.cleanupPolicy(Set.of(CleanupPolicy.COMPACT)));
        assertThat(repair().findLacking(source(offset -> offset != 4), 0, Long.MAX_VALUE))
                .hasValue(4);

        batches.get(25L)[65] ^= 2;
        assertThat(repair().findLacking(source(offset -> true), 4, Long.MAX_VALUE))
                .hasValue(25);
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

    /** The manual's way for a compacted log. No record is left that a tombstone in the hole may have deleted. */
    @Test
    void deletingTheRecordsUpToTheEndOfAHoleEndsTheDamage() throws IOException {
        configure(config -> config.cleanupPolicy(Set.of(CleanupPolicy.COMPACT, CleanupPolicy.DELETE)));
        harm(Harm.ZEROED);
        checkAll();

        log.advanceLogStart(17);
        restart();
        checkAll();

        assertThat(log.view().holes()).isEmpty();
        assertThat(log.view().read(16, 10_000, END, true)).isInstanceOf(ReadResult.OutOfRange.class);
        assertThat(Fixture.read(log.view(), 17)).hasSize(END - 17);
    }

    /** The manual's steps. */
    @Test
    void cuttingTheDamagedBytesOutGivesTheirRecordsUp() throws IOException {
        harm(Harm.FLIPPED_VALUE);
        checkAll();
        Hole.DamagedBytes damage = Hole.DamagedBytes.in(log.view().holes()).get(0);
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
        disk.delete(FOLDER.resolve(LogNotes.NAME));

        reopen();
        checkAll();

        assertThat(log.view().holes()).isEmpty();
        assertThat(Fixture.read(log.view(), 0)).hasSize(END - 1);
    }
}
