package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.repair.LogRepair.Outcome;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Truncations and recoveries that meet a hole (safety rule R11). */
class CutsOfDamagedLogsTest extends DamagedLogFixture {
    @ParameterizedTest
    @CsvSource({"12, 0", "14, 1", "17, 1", "18, 1"})
    void aTruncationLeavesThePartOfAHoleBelowIt(long offset, int holes) throws IOException {
        harm(Harm.ZEROED);
        checkAll();

        log.truncateTo(offset);

        assertThat(log.view().logEndOffset()).isEqualTo(offset);
        assertThat(log.view().holes()).hasSize(holes);
        Fixture.appendMany(log, 1);
        assertThat(Fixture.read(log.view(), offset)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 6, false", "0, 6, true", "20, 24, false", "20, 24, true", "20, 30, false", "20, 30, true"})
    void aHoleThatATruncationEndsInIsRepaired(long lost, long cutAt, boolean restarted) throws IOException {
        disk.delete(file(lost, SegmentFiles.LOG));
        restart();

        log.cuts().truncateTo(cutAt, END, NOW);
        if (restarted) {
            restart();
        }

        assertThat(log.view().highWatermark()).isEqualTo(cutAt);
        assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(lost, cutAt, lost));
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        restart();
        assertThat(log.view().holes()).isEmpty();
        assertThat(Fixture.read(log.view(), 0)).hasSize((int) cutAt);
    }

    @ParameterizedTest
    @CsvSource({"0, 6", "20, 24", "20, 30"})
    void aTruncationIntoAHoleLeavesAHoleWhereverThePowerFails(long lost, long cutAt) throws IOException {
        boolean finished = false;
        for (int operations = 0; !finished; operations++) {
            CutsOfDamagedLogsTest one = new CutsOfDamagedLogsTest();
            one.fill();
            one.disk.delete(file(lost, SegmentFiles.LOG));
            one.restart();
            one.disk.syncDirectory(FOLDER);
            one.disk.syncDirectory(Fixture.ROOT);
            one.disk.dieAfter(operations);
            try {
                one.log.truncateTo(cutAt);
                finished = true;
            } catch (InMemoryDisk.Died died) {
                // The next start shows what is left.
            }
            one.disk.powerGone();
            one.reopen();

            assertThat(one.log.view().holes())
                    .as("after %d", operations)
                    .extracting(Hole::from)
                    .containsExactly(lost);
        }
    }

    @Test
    void aKillKeepsTheRecordsBehindTheHoleOfATruncationAndALaterCutEndsTheHole() throws IOException {
        disk.delete(file(20, SegmentFiles.LOG));
        restart();
        log.truncateTo(24);
        Fixture.appendMany(log, 2);

        reopen();

        assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(20, 24, 20));
        assertThat(log.view().logEndOffset()).isEqualTo(26);
        log.truncateTo(18);
        reopen();
        assertThat(log.view().logEndOffset()).isEqualTo(18);
    }

    @Test
    void theProducersOfAHoleThatATruncationLeftAreKnownOnceItIsFilled() throws IOException {
        roll();
        Fixture.append(log, Fixture.idempotent(9, 0, 0, "v"));
        Fixture.appendMany(log, 1);
        roll();
        noteBatches(40);
        directory.close();
        disk.delete(file(40, SegmentFiles.LOG));
        reopen();
        Fixture.appendMany(log, 1);
        log.truncateTo(41);

        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);

        Fixture.append(log, Fixture.idempotent(9, 0, 0, "v"));
        assertThat(log.view().logEndOffset()).isEqualTo(41);
    }

    @Test
    void theCommittedRecordsOfALastSegmentThatCannotBeReadAreAHole() {
        directory.close();
        directory = Fixture.directory(disk);
        disk.setUnreadable(file(30, SegmentFiles.LOG), 0, Integer.MAX_VALUE);

        log = directory.openLogWithoutUnreadable(Fixture.PARTITION, Fixture.TOPIC_ID, log.config(), NOW);
        reopen();

        assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(30, END, 30));
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        assertWhole();
    }

    @Test
    void aRecoveryWritesTheSnapshotsThatAreMissing() throws IOException {
        directory.close();
        disk.delete(file(0, SegmentFiles.OFFSET_INDEX));
        disk.delete(file(20, SegmentFiles.SNAPSHOT));

        reopen();

        assertThat(disk.exists(file(20, SegmentFiles.SNAPSHOT))).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"FLIPPED_VALUE", "DELETED"})
    void aTruncationOfALaterSegmentLeavesTheHole(Harm harm) throws IOException {
        harm(harm);
        checkAll();
        restart();

        log.truncateTo(35);

        assertThat(log.view().holes()).extracting(Hole::from).containsExactly(harm.from);
    }

    @Test
    void aShutdownDoesNotVouchForTheTransactionsInAHoleThatEndsTheLog() throws IOException {
        harm(Harm.ZEROED);
        checkAll();
        log.truncateTo(16);

        restart();

        assertThatThrownBy(() -> fillAll(offset -> true)).hasMessageContaining("opening the log again");
        reopen();
        assertThat(log.view().holes()).isEmpty();
        assertThat(log.view().abortedTransactions(0, 16)).contains(aborted);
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
                change -> {
                    log.truncateTo(35);
                    return log.applyRepair(change, NOW);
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
    void aSegmentThatARecoveryCannotReadIsSetAsideAndRepaired() throws IOException {
        byte[] whole = disk.content(file(10, SegmentFiles.LOG));
        directory.close();
        disk.delete(file(10, SegmentFiles.OFFSET_INDEX));
        directory = Fixture.directory(disk);
        disk.setUnreadable(file(10, SegmentFiles.LOG), 0, Integer.MAX_VALUE);

        log = directory.openLogWithoutUnreadable(Fixture.PARTITION, Fixture.TOPIC_ID, log.config(), NOW);

        assertServesAllBut(offset -> offset >= 10 && offset < 20);
        assertThat(disk.files().stream()
                        .filter(file -> file.getParent().toString().endsWith("-stray"))
                        .map(disk::content))
                .containsExactly(whole);
        assertThat(fillAll(offset -> true)).containsOnly(Outcome.FILLED);
        assertWhole();
    }

    @Test
    void aBadSectorFailsARecoveryThatMayNotCutAndCostsAnotherOnlyItsBatch() {
        disk.setUnreadable(file(30, SegmentFiles.LOG), position(33) + 65, position(33) + 66);
        assertThatThrownBy(this::reopen).hasRootCauseMessage("Input/output error");

        log = directory.openLogWithoutUnreadable(Fixture.PARTITION, Fixture.TOPIC_ID, log.config(), NOW);

        assertServesAllBut(offset -> offset == 33);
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
    void transactionsThatARecoveryCouldNotKnowAreIndexedAnewWhenTheirHoleIsFilled() throws IOException {
        abortAcrossAHole();
        directory.close();
        disk.delete(file(40, SegmentFiles.OFFSET_INDEX));
        disk.delete(file(42, SegmentFiles.SNAPSHOT));
        reopen();
        roll();
        Fixture.flush(log);
        directory.checkpoint();

        assertThatThrownBy(() -> fillAll(offset -> true)).hasMessageContaining("opening the log again");
        disk.powerGone();
        reopen();

        assertThat(log.view().holes()).isEmpty();
        assertThat(log.view().abortedTransactions(41, 44).orElseThrow())
                .extracting(AbortedTransaction::firstOffset)
                .containsExactly(41L);
    }

    @Test
    void aHoleWithTransactionsIsNotFilledIfATruncationHasPassedOverIt() throws IOException {
        harm(Harm.ZEROED);
        checkAll();

        log.truncateTo(18);

        assertThat(fillAll(offset -> true)).containsOnly(Outcome.NEEDS_COPY);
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
}
