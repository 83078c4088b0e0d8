package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.repair.LogRepair.Outcome;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A recovery meets wrong bits in the active segment, which has the offsets 30 to 39 (safety rules R11, R12). */
class DamageAtRecoveryTest extends DamagedLogFixture {
    @ParameterizedTest
    @ValueSource(ints = {10, 65})
    void flushedDamageCostsOnlyItsOwnBatchesAlsoAfterAnotherCrash(int at) {
        rot(32, 65);
        rot(36, at);

        for (int crashes = 0; crashes < 2; crashes++) {
            disk.powerGone();
            reopen();

            assertServesAllBut(Set.of(32L, 36L)::contains);
        }
        assertThat(directory.takeShortened(Fixture.PARTITION)).isFalse();
        assertThat(directory.strays().cutTails()).isEmpty();
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        assertWhole();
    }

    @Test
    void aMissingIndexDoesNotMakeTheDamageLarger() throws IOException {
        directory.close();
        flip(23, 65, 1);
        flip(33, 65, 1);
        disk.delete(file(20, SegmentFiles.OFFSET_INDEX));

        reopen();

        assertServesAllBut(Set.of(23L, 33L)::contains);
    }

    /** Each recovery lowers the recovery point to the first segment that it reads, and no checkpoint raises it again. */
    @ParameterizedTest
    @EnumSource(Harm.class)
    void aHoleOutlastsACrashRightAfterARecovery(Harm harm) throws IOException {
        directory.close();
        harm(harm);
        reopen();
        checkAll();
        disk.delete(file(0, SegmentFiles.OFFSET_INDEX));

        for (int crashes = 0; crashes < 3; crashes++) {
            reopen();

            assertServesAllBut(offset -> offset >= harm.from && offset < harm.to);
        }
    }

    @Test
    void damageThatACheckHasNotedAboveTheRecoveryPointDoesNotEndTheLog() {
        Path file = file(30, SegmentFiles.LOG);
        int flushedBytes = disk.content(file).length;
        Fixture.appendMany(log, 3);
        damage(file, bytes -> bytes.put(flushedBytes + 65, (byte) ~bytes.get(flushedBytes + 65)));
        checkAll();
        Fixture.appendMany(log, 1);

        reopen();

        assertThat(log.view().holes()).extracting(Hole::from, Hole::to).containsExactly(tuple(40L, 41L));
        assertThat(Fixture.read(log.view(), 41)).hasSize(3);
    }

    @Test
    void aPowerFailureAtAnyStepOfTheSplitLosesNothingMore() {
        boolean died = true;
        for (int steps = 0; died; steps++) {
            DamagedLogFixture one = new DamagedLogFixture() {};
            one.fill();
            one.rot(32, 65);
            one.rot(36, 65);
            one.disk.powerGone();
            one.disk.dieAfter(steps);
            try {
                one.reopen();
                died = false;
            } catch (InMemoryDisk.Died midway) {
                // The next start finds what this one has left.
            }
            one.disk.powerGone();
            one.reopen();

            one.assertServesAllBut(Set.of(32L, 36L)::contains);
        }
    }

    @Test
    void aDamagedLastBatchEndsTheLogWithAWarning() {
        rot(32, 65);
        rot(39, 65);

        disk.powerGone();
        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(39);
        assertThat(log.view().holes()).extracting(Hole::from).containsExactly(32L);
        assertThat(directory.takeShortened(Fixture.PARTITION)).isTrue();
        assertThat(directory.strays().cutTails()).hasSize(1);
    }

    /** Bytes 0 to 7 of a batch are its base offset, which is 39 here. */
    @ParameterizedTest
    @CsvSource({
        "5, 1, true, false", "7, 8, true, false", "7, 4, true, false", "1, 1, true, false",
        "5, 1, false, false", "7, 8, false, false", "5, 1, true, true", "5, 1, false, true"
    })
    void aWrongOffsetOfTheLastBatchEndsTheLogBeforeIt(int at, int mask, boolean clean, boolean compacted) {
        if (compacted) {
            configure(config -> config.cleanupPolicy(Set.of(CleanupPolicy.COMPACT)));
        }
        if (clean) {
            directory.close();
        }
        flip(39, at, mask);
        disk.processGone();
        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(39);
        assertThat(directory.takeShortened(Fixture.PARTITION)).isTrue();
        assertThat(directory.strays().cutTails()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 14})
    void anUnflushedLastBatchWithAWrongOffsetOrEpochIsSetAside(int at) {
        Path file = file(30, SegmentFiles.LOG);
        int flushedBytes = disk.content(file).length;
        Fixture.appendMany(log, 1);
        damage(file, bytes -> bytes.put(flushedBytes + at, (byte) 1));
        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(END);
        assertThat(disk.files()).anyMatch(kept -> kept.getParent().toString().endsWith("-stray"));
    }

    /** Bytes 12 to 15 of a batch are its leader epoch. */
    @ParameterizedTest
    @ValueSource(ints = {30, 35, 39})
    void aWrongEpochOfOneBatchDoesNotOverruleTheCheckpoint(int offset) {
        log.startLeaderEpoch(4);
        List<EpochStart> epochs = log.view().epochStarts();
        flip(offset, 15, 64);
        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(END);
        assertThat(log.view().epochOf(offset)).hasValue(epochs.get(0).epoch());
    }

    @Test
    void committedRecordsBehindUnflushedDamageAreSetAsideWithAWarning() {
        Path file = file(30, SegmentFiles.LOG);
        int flushedBytes = disk.content(file).length;
        Fixture.appendMany(log, 3);
        commitAll();
        directory.checkpoint();
        int allBytes = disk.content(file).length;
        damage(file, bytes -> bytes.put(flushedBytes + 65, (byte) ~bytes.get(flushedBytes + 65)));

        disk.processGone();
        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(END);
        List<Path> kept = directory.strays().cutTails();
        assertThat(disk.content(SegmentFiles.path(kept.get(0), END, SegmentFiles.LOG)))
                .hasSize(allBytes - flushedBytes);
    }

    /** Bytes 43 to 50 of a batch are its producer's id. */
    @Test
    void aTruncationBuildsNoProducerFromADamagedBatch() {
        flip(32, 43, 0x80);

        assertThatThrownBy(() -> log.truncateTo(38)).hasMessageContaining("wrong checksum");
        reopen();

        assertThat(log.view().holes()).extracting(Hole::from).containsExactly(32L);
    }

    @Test
    void aQuietLogIsFlushedAfterMinutes() {
        Fixture.appendMany(log, 1);

        assertThat(log.isFlushDue(NOW + WriteBehind.QUIET_INTERVAL_MS - 1)).isFalse();
        assertThat(log.isFlushDue(NOW + WriteBehind.QUIET_INTERVAL_MS)).isTrue();
    }

    @ParameterizedTest(name = "{0} of its records are left")
    @ValueSource(ints = {0, 1})
    void aLogKeepsAnEpochWithoutRecordsThroughCrashes(int left) {
        commitAll();
        log.advanceLogStart(log.view().logEndOffset() - left);
        log.deleteExpired(NOW).forEach(Runnable::run);
        log.startLeaderEpoch(9);

        directory.close();
        for (int crashes = 0; crashes < 3; crashes++) {
            reopen();
            assertThat(log.view().sizeInBytes() > 0).isEqualTo(left > 0);
            assertThat(log.view().latestEpoch()).hasValue(9);
            disk.processGone();
        }
    }

    @Test
    void anEpochWithoutRecordsDoesNotReturnOverTheOlderRecordsThatWereFetchedSince() throws IOException {
        int older = log.view().latestEpoch().orElseThrow();
        log.startLeaderEpoch(9);
        Fixture.flush(log);
        ByteBuffer fetched = ByteBuffer.wrap(batches.get(END - 1L).clone()).putLong(0, END);
        log.appendAsFollower(MemoryRecords.readableRecords(fetched), 10, NOW);
        try (FileChannel segment = disk.open(file(30, SegmentFiles.LOG), Disk.Mode.READ_WRITE)) {
            segment.force(false);
        }

        disk.powerGone();
        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(END + 1);
        assertThat(log.view().latestEpoch()).hasValue(older);
    }
}
