package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.directory.StoppedLog;
import io.ottla.storage.disk.LogDirLockedException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.repair.LogSalvage;
import io.ottla.storage.repair.LogSalvage.Loss;
import io.ottla.storage.repair.LostMarker;
import io.ottla.storage.repair.LostMarker.Outcome;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentView;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holes that no replica can repair are given up (safety rule R11). Every batch here has one offset. */
class LogSalvageTest extends LogFixture {
    /** Where a batch lies. */
    private record Place(long segment, int position, int bytes) {}

    private final TreeMap<Long, Place> places = new TreeMap<>();
    private final Map<Long, Integer> sequences = new HashMap<>();
    private final Map<Long, List<Long>> open = new HashMap<>();
    private final Set<Long> committed = new TreeSet<>();

    @Test
    void whateverIsLostEveryOtherRecordKeepsItsOutcome() throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            new LogSalvageTest().loseAtRandom(seed);
        }
    }

    private void loseAtRandom(int seed) throws IOException {
        Random random = new Random(seed);
        configure(config -> config.indexIntervalBytes(1));
        for (int step = 1; step <= 60; step++) {
            long producer = random.nextInt(4);
            if (producer == 0) {
                plain();
            } else if (open.containsKey(producer) && random.nextBoolean()) {
                end(producer, random.nextBoolean());
            } else {
                write(producer);
            }
            if (step % 12 == 0) {
                roll();
            }
        }
        List.copyOf(open.keySet()).forEach(producer -> end(producer, true));
        stop();
        Set<Long> lost = new TreeSet<>();
        for (long base = 0; base < 60; base += 12) {
            long at = base + random.nextInt(12);
            switch (random.nextInt(5)) {
                case 0 -> {
                    disk.delete(file(base, SegmentFiles.LOG));
                    lost.addAll(places.subMap(base, base + 12).keySet());
                }
                case 1 -> {
                    shorten(at, random.nextInt(2) * 30);
                    lost.addAll(places.subMap(at, base + 12).keySet());
                }
                case 2 -> {
                    for (long offset : new HashSet<>(List.of(at, base + random.nextInt(12)))) {
                        flip(offset);
                        lost.add(offset);
                    }
                }
                default -> {}
            }
        }
        for (int starts = random.nextInt(3); starts > 0; starts--) {
            reopen();
            directory.close();
        }

        List<Loss> losses = salvage(Map.of());

        assertThat(losses.stream().flatMap(loss -> places.subMap(loss.from(), loss.to()).keySet().stream()))
                .as("seed " + seed)
                .containsExactlyElementsOf(lost);
        committed.removeAll(lost);
        assertWhole("seed " + seed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePlanNamesTheOutcomeAndChangesNothingAndTheDamagedBytesAreKept(boolean commits) throws IOException {
        twoTransactions(commits);
        flip(1);
        Place marker = places.get(1L);
        byte[] before = disk.content(file(0, SegmentFiles.LOG));
        List<Path> files = disk.files();

        try (StoppedLog stopped = new StoppedLog(disk, FOLDER)) {
            LogSalvage salvage = stopped.planSalvage(Map.of());
            LostMarker lost = new LostMarker(7, 0, commits ? Outcome.COMMIT : Outcome.ABORT, false);
            assertThat(salvage.losses()).containsExactly(new Loss(1, 2, List.of(lost)));
            assertThat(disk.files()).isEqualTo(files);

            Path stray = salvage.execute(NOW).orElseThrow();
            assertThat(disk.content(SegmentFiles.path(stray, 1, SegmentFiles.LOG)))
                    .isEqualTo(Arrays.copyOfRange(before, marker.position(), marker.position() + marker.bytes()));
        }
        assertWhole("");
        assertThat(salvage(Map.of())).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"COMMIT", "ABORT", "OPEN"})
    void anOutcomeThatNoFileTellsMustBeStated(Outcome outcome) throws IOException {
        twoTransactions(false);
        flip(1);
        damage(file(0, SegmentFiles.TRANSACTION_INDEX), bytes -> bytes.putLong(2, 8));

        assertThatThrownBy(() -> salvage(Map.of()))
                .hasMessageContaining("unknown of the transactions that begin at [0]");
        assertThatThrownBy(() -> salvage(Map.of(0L, outcome, 2L, outcome))).hasMessageContaining("at offset 2");
        assertThat(salvage(Map.of(0L, outcome)).get(0).markers()).containsExactly(new LostMarker(7, 0, outcome, true));

        if (outcome != Outcome.ABORT) {
            committed.add(0L);
        }
        assertWhole("");
    }

    @Test
    void aStatedOutcomeDoesNotOverruleTheFiles() throws IOException {
        twoTransactions(false);
        flip(1);
        disk.delete(FOLDER.resolve(LogNotes.NAME));

        assertThatThrownBy(() -> salvage(Map.of(0L, Outcome.COMMIT))).hasMessageContaining("at offset 0");
        salvage(Map.of());

        assertWhole("");
    }

    @Test
    void aHoleTakesNoMoreMarkersThanItHasOffsets() throws IOException {
        write(7);
        write(8);
        end(7, true);
        plain();
        roll();
        stop();
        flip(2);
        disk.delete(file(4, SegmentFiles.SNAPSHOT));

        assertThatThrownBy(() -> salvage(Map.of(0L, Outcome.COMMIT, 1L, Outcome.ABORT)))
                .hasMessageContaining("so many markers");
    }

    @Test
    void aCommitThatFindsNoRoomInOneHoleGetsItsMarkerInTheNext() throws IOException {
        write(7);
        write(8);
        end(7, false);
        plain();
        end(8, true);
        roll();
        stop();
        flip(2);
        flip(4);

        assertThat(salvage(Map.of()))
                .containsExactly(
                        new Loss(2, 3, List.of(new LostMarker(7, 0, Outcome.ABORT, false))),
                        new Loss(4, 5, List.of(new LostMarker(8, 1, Outcome.COMMIT, false))));
        assertWhole("");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void anUnconfirmedAbortWhoseMarkerIsNotInTheHoleProvesNothing(long markerOffset) throws IOException {
        twoTransactions(false);
        flip(1);
        damage(file(0, SegmentFiles.TRANSACTION_INDEX), bytes -> bytes.putLong(18, markerOffset));

        assertThatThrownBy(() -> salvage(Map.of())).hasMessageContaining("unknown");
    }

    @Test
    void aDamagedEndAndAGapThatTheLogKnowsAreNoHoles() throws IOException {
        plain();
        follow(at(1L << 32, 1, Fixture.batch("v")));
        stop();
        damage(file(1L << 32, SegmentFiles.LOG), bytes -> bytes.put(bytes.limit() - 2, (byte) 0));

        assertThat(salvage(Map.of())).isEmpty();
    }

    @Test
    void aTransactionWhoseRecordsWereDeletedGetsItsMarkerToo() throws IOException {
        write(7);
        roll();
        end(7, false);
        plain();
        roll();
        commitAll();
        log.advanceLogStart(1);
        log.deleteExpired(NOW).forEach(Deletion::run);
        stop();
        flip(1);

        assertThat(salvage(Map.of()).get(0).markers()).containsExactly(new LostMarker(7, 0, Outcome.ABORT, false));
        assertWhole("");
    }

    @Test
    void aSnapshotFromARecoveryOverTheHoleIsNotBelieved() throws IOException {
        write(7);
        roll();
        end(7, true);
        roll();
        plain();
        stop();
        disk.delete(file(1, SegmentFiles.LOG));
        disk.delete(file(2, SegmentFiles.SNAPSHOT));
        disk.setContent(file(3, SegmentFiles.SNAPSHOT), disk.content(file(1, SegmentFiles.SNAPSHOT)));

        assertThatThrownBy(() -> salvage(Map.of())).hasMessageContaining("unknown");
        salvage(Map.of(0L, Outcome.COMMIT));

        assertWhole("");
    }

    @Test
    void aStrayLogWithoutIndexesLosesOnlyTheBatchWhoseLengthIsDamaged() throws IOException {
        for (int count = 0; count < 12; count++) {
            committed.add(note(Fixture.batch("v".repeat(250_000)), false));
        }
        stop();
        for (Path file : disk.files()) {
            if (file.startsWith(FOLDER) && !file.toString().matches(".*\\.(log|metadata)")) {
                disk.delete(file);
            }
        }
        damage(file(0, SegmentFiles.LOG), bytes -> bytes.putInt(places.get(1L).position() + 8, 0));

        assertThat(salvage(Map.of())).containsExactly(new Loss(1, 2, List.of()));

        committed.remove(1L);
        assertWhole("");
    }

    @Test
    void unreadableBytesAreGivenUpToo() throws IOException {
        twoTransactions(true);
        flip(1);
        try (StoppedLog stopped = new StoppedLog(disk, FOLDER)) {
            LogSalvage salvage = stopped.planSalvage(Map.of());
            disk.beforeNext(FileAccess.READ, SegmentFiles.LOG, failure("Input/output error"));

            Path stray = salvage.execute(NOW).orElseThrow();

            assertThat(disk.content(SegmentFiles.path(stray, 1, SegmentFiles.LOG)))
                    .containsOnly(0);
        }
        assertWhole("");
    }

    @Test
    void aSalvageThatLosesPowerIsFinishedByAStartOrRunAgain() throws IOException {
        for (int operations = 0; new LogSalvageTest().diesAfter(operations); operations++) {
            assertThat(operations).isLessThan(1_000);
        }
    }

    private boolean diesAfter(int operations) throws IOException {
        write(7);
        write(8);
        end(7, false);
        roll();
        plain();
        roll();
        end(8, true);
        roll();
        write(7);
        end(7, true);
        stop();
        flip(2);
        disk.delete(file(4, SegmentFiles.LOG));
        disk.dieAfter(operations);
        try {
            salvage(Map.of());
            return false;
        } catch (InMemoryDisk.Died died) {
            disk.powerGone(new Random(operations));
        }
        reopen();
        directory.close();
        salvage(Map.of());
        assertWhole("after " + operations);
        return true;
    }

    @Test
    void aRunningNodeACrashedOneAndOtherFoldersAreRefused() throws IOException {
        assertThatThrownBy(() -> salvage(Map.of())).isInstanceOf(LogDirLockedException.class);
        plain();
        plain();
        flip(0);
        disk.processGone();

        assertThatThrownBy(() -> salvage(Map.of())).hasMessageContaining("since a crash");
        disk.createDirectories(ROOT.resolve("other"));
        for (Path other : List.of(ROOT, ROOT.getRoot(), ROOT.resolve("other"), ROOT.resolve("absent-0"))) {
            assertThatThrownBy(() -> new StoppedLog(disk, other)).hasMessageContaining("not a partition's folder");
        }
        writeFile(file(0, SegmentFiles.LOG), ByteBuffer.allocate(0));
        writeFile(file(0, SegmentFiles.LOG + SegmentFiles.SWAP), ByteBuffer.allocate(0));
        assertThatThrownBy(() -> salvage(Map.of())).hasMessageContaining("since a crash");
        disk.delete(file(0, SegmentFiles.LOG));
        assertThatThrownBy(() -> salvage(Map.of())).hasMessageContaining("has no segment");
    }

    @Test
    void anotherReplicaDoesNotTakeTheShorterBatchAtItsSegmentsEnd() throws IOException {
        LogSalvageTest other = new LogSalvageTest();
        for (LogSalvageTest replica : List.of(this, other)) {
            replica.plain();
            replica.plain();
            replica.roll();
            replica.stop();
            replica.flip(1);
        }
        other.salvage(Map.of());
        byte[] salvaged = other.disk.content(file(0, SegmentFiles.LOG));
        ByteBuffer empty = ByteBuffer.wrap(salvaged).position(places.get(1L).position());
        reopen();
        LogRepair repair = log.repair(change -> log.applyRepair(change, NOW), bytes -> {});

        assertThat(repair.fill(repair.check(0).get(0), List.of(offset -> empty.slice())))
                .isEqualTo(LogRepair.Outcome.NEEDS_COPY);
    }

    /** The second has the opposite outcome. */
    private void twoTransactions(boolean firstCommits) {
        write(7);
        end(7, firstCommits);
        plain();
        roll();
        write(7);
        end(7, !firstCommits);
        stop();
    }

    private void plain() {
        committed.add(note(Fixture.batch("v"), false));
    }

    private void write(long producer) {
        int sequence = sequences.merge(producer, 1, Integer::sum) - 1;
        open.computeIfAbsent(producer, unused -> new ArrayList<>())
                .add(note(Fixture.transactional(producer, 0, sequence, "v"), false));
    }

    private void end(long producer, boolean commits) {
        note(Fixture.marker(producer, 0, commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0), true);
        List<Long> offsets = open.remove(producer);
        committed.addAll(commits ? offsets : List.of());
    }

    private long note(MemoryRecords batch, boolean isMarker) {
        long offset = log.view().logEndOffset();
        SegmentView active = log.view().segment(log.view().segmentCount() - 1);
        places.put(offset, new Place(active.baseOffset(), active.size(), batch.sizeInBytes()));
        if (isMarker) {
            Fixture.appendMarker(log, batch);
        } else {
            Fixture.append(log, batch);
        }
        return offset;
    }

    private void stop() {
        commitAll();
        directory.close();
    }

    private void flip(long offset) {
        Place place = places.get(offset);
        int at = place.position() + place.bytes() - 2;
        damage(file(place.segment(), SegmentFiles.LOG), bytes -> bytes.put(at, (byte) (bytes.get(at) ^ 1)));
    }

    private void shorten(long offset, int stump) {
        Path file = file(places.get(offset).segment(), SegmentFiles.LOG);
        disk.setContent(
                file, Arrays.copyOf(disk.content(file), places.get(offset).position() + stump));
    }

    private List<Loss> salvage(Map<Long, Outcome> stated) throws IOException {
        try (StoppedLog stopped = new StoppedLog(disk, FOLDER)) {
            LogSalvage salvage = stopped.planSalvage(stated);
            salvage.execute(NOW);
            return salvage.losses();
        }
    }

    /** Twice, because the second start believes what the first has written. */
    private void assertWhole(String which) {
        for (int start = 0; start < 2; start++) {
            reopen();
            commitAll();
            LogRepair repair = log.repair(change -> log.applyRepair(change, NOW), bytes -> {});
            places.values().stream().map(Place::segment).distinct().forEach(repair::check);
            assertThat(repair.indexFaults()).as(which).isEmpty();
            assertThat(log.view().holes()).as(which).isEmpty();
            assertThat(log.view().lastStableOffset()).as(which).isEqualTo(places.size());
            assertThat(readCommitted()).as(which).containsExactlyElementsOf(committed);
            assertThat(disk.files()).noneMatch(file -> file.toString().endsWith(SegmentFiles.LOST));
            directory.close();
        }
    }

    private List<Long> readCommitted() {
        List<AbortedTransaction> aborted = log.view()
                .abortedTransactions(log.view().logStartOffset(), places.size())
                .orElseThrow();
        List<Long> offsets = new ArrayList<>();
        List<RecordBatch> batches = new ArrayList<>();
        for (int index = 0; index < log.view().segmentCount(); index++) {
            byte[] bytes = disk.content(file(log.view().segment(index).baseOffset(), SegmentFiles.LOG));
            MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches().forEach(batches::add);
        }
        for (RecordBatch batch : batches) {
            Optional<AbortedTransaction> hiding = aborted.stream()
                    .filter(one -> one.producerId() == batch.producerId())
                    .filter(one -> one.firstOffset() <= batch.baseOffset() && batch.baseOffset() < one.lastOffset())
                    .findAny();
            if (!batch.isControlBatch() && hiding.isEmpty()) {
                batch.forEach(record -> offsets.add(record.offset()));
            }
        }
        return offsets;
    }
}
