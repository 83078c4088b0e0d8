package io.ottla.storage;

import static io.ottla.storage.CompactionRig.COMPACTED;
import static io.ottla.storage.CompactionRig.compact;
import static io.ottla.storage.CompactionRig.put;
import static io.ottla.storage.CompactionRig.records;
import static io.ottla.storage.CompactionRig.seal;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.TOPIC_ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.CompactionRig.Kept;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.directory.SecondLogs;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.earlier.TemporaryNames;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of a compacted log has gaps where other logs have none. Whatever its topic's policy is today, a crash takes no record of it. */
class CompactedCopiesTest {
    private static final int PIECE_BYTES = 150;
    private static final Path A = Path.of("/a");

    private final PartitionLog original = Fixture.newLog(COMPACTED);
    private List<Kept> all;

    @BeforeEach
    void compactTheOriginal() {
        for (int round = 0; round < 6; round++) {
            for (int key = 0; key < 8; key++) {
                put(original, "key-" + key, "value-" + round);
            }
        }
        seal(original);
        compact(original, NOW);
        put(original, "key-1", "last");
        all = records(original.view());
        assertThat(all.get(0).offset()).as("the first gap").isPositive();
    }

    @Test
    void aReassignedReplicaKeepsEveryRecordWhereverItsNodeIsKilled() {
        int pieces = copyAsFollower(Fixture.newLog(SMALL), Integer.MAX_VALUE);
        assertThat(pieces).isGreaterThan(5);
        for (int piece = 1; piece <= pieces; piece++) {
            for (Consumer<InMemoryDisk> crash : crashes()) {
                InMemoryDisk disk = new InMemoryDisk();
                PartitionLog copy = Fixture.open(Fixture.directory(disk), SMALL);
                copyAsFollower(copy, piece);
                Fixture.flush(copy);
                List<Kept> copied = records(copy.view());

                crash.accept(disk);

                PartitionLog after = Fixture.open(Fixture.directory(disk), SMALL);
                assertThat(records(after.view())).isEqualTo(copied).isEqualTo(all.subList(0, copied.size()));
            }
        }
    }

    @Test
    void whileAReplicaIsAwayACopyLearnsWhereEachEpochBegins() {
        long start = original.view().logEndOffset();
        compactAllOfEpochTwoButItsEnd();
        assertThat(records(original.view())).noneMatch(kept -> kept.offset() == start);

        PartitionLog copy = Fixture.newLog(SMALL);
        copyAsFollower(copy, Integer.MAX_VALUE);

        assertThat(copy.view().endOffsetForEpoch(1)).isEqualTo(new EpochEndOffset(1, start));
    }

    @Test
    void aCopyThatBeginsWithinAGapConfirmsNoFollowersTailOfAnOlderEpoch() {
        long start = original.view().logEndOffset() + 2;
        compactAllOfEpochTwoButItsEnd();
        original.advanceLogStart(start);
        PartitionLog copy = Fixture.newLog(SMALL);
        copy.truncateFullyAndStartAt(start);

        copyAsFollower(copy, Integer.MAX_VALUE);

        long firstBatch = CompactionRig.batches(copy.view()).get(0).baseOffset();
        assertThat(firstBatch).isGreaterThan(start + 1);
        assertThat(copy.view().endOffsetForFollower(1, 3)).isEqualTo(new EpochEndOffset(1, start));
        assertThat(copy.view().endOffsetAsLeader(1, 3))
                .as("consumers and links have only committed records")
                .isEqualTo(new EpochEndOffset(1, firstBatch));
    }

    /** A third replica may copy the old value before the compaction, and reach the tombstone's place after it. */
    @Test
    void aTombstoneWithACopiedHorizonOutlastsTheCompactionThatRemovesItsValue() {
        put(original, "closed", "open");
        PartitionLog copy = Fixture.newLog(COMPACTED);
        copyAsFollower(copy, Integer.MAX_VALUE);
        put(original, "closed", null);
        seal(original);
        compact(original, NOW);
        copyAsFollower(copy, Integer.MAX_VALUE);
        copy.startLeaderEpoch(3);
        long beyondHorizon = NOW + 2 * COMPACTED.deleteRetentionMs();

        seal(copy);
        compact(copy, beyondHorizon);
        assertThat(records(copy.view()))
                .filteredOn(kept -> "closed".equals(kept.key()))
                .singleElement()
                .extracting(Kept::value)
                .isNull();

        seal(copy);
        compact(copy, beyondHorizon);
        assertThat(records(copy.view())).noneMatch(kept -> "closed".equals(kept.key()));
    }

    @Test
    void theNoteOfCopiedGapsOutlastsAPowerFailureAndAMoveButNotItsLog() {
        InMemoryDisk disk = new InMemoryDisk();
        CopiedGaps gaps = new CopiedGaps(3, original.view().logEndOffset(), 7);
        PartitionLog begun = Fixture.open(Fixture.directory(disk), SMALL);
        Fixture.flush(begun);
        begun.cuts().noteGaps(gaps);
        copyAsFollower(begun, 1);
        disk.powerGone();

        PartitionLog copy = Fixture.open(Fixture.directory(disk), SMALL);
        assertThat(copy.view().openGaps()).contains(gaps);
        PartitionLog moved = Fixture.newLog(SMALL);
        moved.takeOverFrom(copy, NOW);
        assertThat(moved.view().openGaps()).contains(gaps);
        copyAsFollower(copy, Integer.MAX_VALUE);
        assertThat(copy.view().openGaps()).isEmpty();

        copy.cuts().setAside("it is wrong", false, NOW);
        disk.processGone();
        assertThat(Fixture.open(Fixture.directory(disk), SMALL).view().openGaps())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0 900 0 1\n", "\0\0\0\0", "0 99999999999999999999 0 1\n"})
    void aDamagedNoteOfLevel4TellsOfNoGaps(String text) throws IOException {
        InMemoryDisk disk = new InMemoryDisk();
        Fixture.open(Fixture.directory(disk), SMALL).cuts().noteGaps(new CopiedGaps(0, 100, 0));
        disk.processGone();

        Path note = Fixture.ROOT.resolve(PARTITION.toString()).resolve(TemporaryNames.GAPS);
        AtomicFile.replace(disk, note, ByteBuffer.wrap(Fixture.bytes(text)), true);

        assertThat(Fixture.open(Fixture.directory(disk), SMALL).view().openGaps())
                .isEmpty();
    }

    /** A reader would find no batch below a watermark that lies in a gap. */
    @Test
    void aCrashSetsTheWatermarkBackNoFurtherThanTheLogIsCompacted() {
        InMemoryDisk disk = new InMemoryDisk();
        PartitionLog log = Fixture.open(Fixture.directory(disk), COMPACTED);
        for (int round = 0; round < 20; round++) {
            put(log, "key", "value-" + round);
        }
        seal(log);
        long compactedTo = compact(log, NOW).endOffset();
        disk.processGone();

        assertThat(Fixture.open(Fixture.directory(disk), COMPACTED).view().highWatermark())
                .isPositive()
                .isEqualTo(compactedTo);
    }

    @Test
    void aLogThatBeginsAnewKnowsNoEpochOfWhatItSkipped() {
        long start = original.view().logEndOffset() + 5;

        original.truncateFullyAndStartAt(start);

        assertThat(original.view().epochStarts()).isEmpty();
        assertThat(original.view().highWatermark()).isEqualTo(start);
    }

    @Test
    void recordsThatACrashBringsBackHaveTheirEpochs() {
        InMemoryDisk disk = new InMemoryDisk();
        PartitionLog log = Fixture.open(Fixture.directory(disk), SMALL);
        for (int epoch = 1; epoch <= 4; epoch++) {
            log.startLeaderEpoch(epoch);
            log.appendAsLeader(Fixture.batch("a", "b"), AppendContext.client(epoch, NOW));
            log.updateHighWatermark(Long.MAX_VALUE);
            log.advanceLogStart(2L * epoch - 1);
        }
        disk.processGone();

        LogView after = Fixture.open(Fixture.directory(disk), SMALL).view();

        assertThat(after.logStartOffset()).isZero();
        assertThat(after.epochStarts()).extracting(EpochStart::offset).containsExactly(0L, 2L, 4L, 6L);
    }

    private void compactAllOfEpochTwoButItsEnd() {
        original.startLeaderEpoch(2);
        for (int batch = 0; batch < 50; batch++) {
            original.appendAsLeader(
                    CompactionRig.batchOf(CompactionRig.record("hot", "value-" + batch)), AppendContext.client(2, NOW));
        }
        original.updateHighWatermark(original.view().logEndOffset());
        LogCompaction compaction = original.startCompaction(NOW);
        compaction.keepDeletions();
        compaction.run(CompactionOptions.DEFAULT, moved -> {}, CompactionRig.ownerOf(original));
    }

    @Test
    void aBatchBehindAGapIsKeptThoughNothingButZerosFollows() {
        InMemoryDisk disk = new InMemoryDisk();
        copyAsFollower(Fixture.open(Fixture.directory(disk), LogConfig.DEFAULT), Integer.MAX_VALUE);
        disk.processGone();
        Path file = SegmentFiles.path(Fixture.ROOT.resolve(PARTITION.toString()), 0, SegmentFiles.LOG);
        byte[] content = disk.content(file);
        disk.setContent(file, Arrays.copyOf(content, content.length + 4_096));

        assertThat(records(
                        Fixture.open(Fixture.directory(disk), LogConfig.DEFAULT).view()))
                .isEqualTo(all);
    }

    @Test
    void aMoveAfterAPolicyChangeKeepsEveryRecordWhicheverDiskOperationIsItsLast() {
        for (Consumer<InMemoryDisk> crash : crashes()) {
            boolean finished = false;
            for (int operations = 0; !finished; operations++) {
                assertThat(operations).as("disk operations of a move").isLessThan(5_000);
                InMemoryDisk disk = new InMemoryDisk();
                finished = moveWithin(disk, operations);
                crash.accept(disk);

                List<LogDirectory> both =
                        List.of(LogDirectory.open(disk, A, LogDirectoryOptions.DEFAULT), Fixture.directory(disk));
                SecondLogs.remove(both).forEach(Deletion::run);
                List<LogDirectory> homes =
                        both.stream().filter(each -> !each.found().isEmpty()).toList();
                assertThat(homes).as("after %d operations", operations).hasSize(1);
                assertThat(records(Fixture.open(homes.get(0), SMALL).view()))
                        .as("after %d operations", operations)
                        .isEqualTo(all);
            }
        }
    }

    /** Moves a flushed copy to another directory on a disk that fails after so many operations. Returns whether the move finished. */
    private boolean moveWithin(InMemoryDisk disk, int operations) {
        LogDirectory a = LogDirectory.open(disk, A, LogDirectoryOptions.DEFAULT);
        LogDirectory b = Fixture.directory(disk);
        PartitionLog log = Fixture.open(a, COMPACTED);
        copyAsFollower(log, Integer.MAX_VALUE);
        Fixture.flush(log);
        log.updateConfig(SMALL);
        disk.failAfter(operations);
        try {
            FutureLog copy = b.futures().create(PARTITION, TOPIC_ID, SMALL, log.view(), NOW);
            while (!copy.hasAllOf(log.view())) {
                copy.append(copy.read(log.view(), PIECE_BYTES).orElseThrow(), NOW);
            }
            copy.flush(NOW);
            b.futures().promote(copy, log, a, 1, NOW);
            a.deleteLog(log).run();
            b.checkpoint();
            return true;
        } catch (StorageException interrupted) {
            return false;
        }
    }

    private static List<Consumer<InMemoryDisk>> crashes() {
        return List.of(InMemoryDisk::processGone, InMemoryDisk::powerGone);
    }

    /** Copies so many pieces, as a follower fetches them; returns how many there were. */
    private int copyAsFollower(PartitionLog copy, int pieces) {
        int copied = 0;
        LogView source = original.view();
        while (copied < pieces && copy.view().logEndOffset() < source.logEndOffset()) {
            LogSlice slice =
                    Fixture.slice(source.read(copy.view().logEndOffset(), PIECE_BYTES, source.logEndOffset(), true));
            ByteBuffer bytes = ByteBuffer.allocate(slice.length());
            slice.copyTo(bytes);
            slice.release();
            copy.appendAsFollower(MemoryRecords.readableRecords(bytes.flip()), 2, NOW);
            copied++;
        }
        return copied;
    }
}
