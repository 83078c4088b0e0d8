package io.ottla.storage;

import static io.ottla.storage.DurableLogs.DURABLE;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.directory.StoppedLog;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteAheadTest {
    private static final Path FIRST_FILE = ROOT.resolve("write-ahead-0");
    private static final Path FOLDER = ROOT.resolve("orders-0");
    private static final int SMALL_FILE = 1_000;

    private final InMemoryDisk disk = new InMemoryDisk();

    /** The first flush of a log forces its own files. */
    private DurableLogs started(int count, int fileBytes) {
        DurableLogs durable = new DurableLogs(disk, count, DURABLE, fileBytes);
        assertThat(durable.write("first")).isZero();
        return durable;
    }

    private DurableLogs started(int count) {
        return started(count, WriteAheadLog.FILE_BYTES);
    }

    private DurableLogs afterPowerFailure(int count) {
        disk.powerGone();
        return new DurableLogs(disk, count, DURABLE, WriteAheadLog.FILE_BYTES);
    }

    private void refuse(FileAccess access, String suffix, String reason) {
        disk.beforeNext(access, suffix, file -> {
            throw new IOException(reason);
        });
    }

    private List<Path> ownFiles() {
        return disk.files().stream()
                .filter(file -> file.toString().matches(".*(write-ahead-|\\.stamp).*"))
                .toList();
    }

    @Test
    void aThousandLogsNeedOneFsync() {
        DurableLogs durable = started(1_000);
        disk.beforeNext(FileAccess.FORCE, "write-ahead-0", first -> disk.failNextForceOf(""));
        durable.logs.forEach(log -> DurableLogs.append(log, 1, "second"));
        List<FlushTicket> tickets =
                durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList();

        tickets.forEach(FlushTicket::force);

        disk.powerGone();
        assertThatThrownBy(() -> Fixture.directory(disk))
                .as("the next fsync is the replay's")
                .hasMessageContaining("fsync failed");
        DurableLogs after = afterPowerFailure(1_000);
        IntStream.range(0, 1_000)
                .forEach(number -> assertThat(after.values(number)).containsExactly("0=first", "1=second"));
    }

    @Test
    void isNotUsedBeforeItIsStarted() {
        PartitionLog log = Fixture.open(Fixture.directory(disk), DURABLE);
        for (int count = 0; count < 3; count++) {
            Fixture.appendMany(log, 1);
            FlushTicket ticket = log.prepareDueFlush(NOW);
            ticket.force();
            log.flushed(ticket);
        }

        assertThat(ownFiles()).isEmpty();
        assertThat(afterPowerFailure(1).values(0)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void onlySmallAppendsPassThroughIt(int beyondLimit) {
        DurableLogs durable = started(40);
        int bytes = WriteAheadLog.MAX_ENTRY_BYTES + beyondLimit;
        int overhead = batchWith(bytes).sizeInBytes() - bytes;
        durable.logs.forEach(log -> Fixture.append(log, batchWith(bytes - overhead)));

        assertThat(40 * bytes).isGreaterThan(2 * WriteAheadLog.ROUND_BYTES);
        assertThat(durable.flush()).isEqualTo(beyondLimit > 0 ? 0 : 40);
        assertThat(afterPowerFailure(40).logs).allMatch(log -> log.view().logEndOffset() == 2);
    }

    private static MemoryRecords batchWith(int valueBytes) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(NOW, new byte[valueBytes]));
    }

    @Test
    void staysWithinItsTwoFilesAndWaitsForNoReclaim() {
        DurableLogs durable = started(3, SMALL_FILE);
        List<Integer> writtenAhead =
                IntStream.range(0, 20).mapToObj(n -> durable.write("v" + n)).toList();
        assertThat(writtenAhead).startsWith(3).endsWith(0);

        for (int count = 0; count < 100; count++) {
            durable.runBackground();
            assertThat(durable.write("w" + count)).isEqualTo(3);
        }

        assertThat(WriteAheadFile.paths(ROOT)).allMatch(file -> disk.content(file).length <= SMALL_FILE);
        assertThat(afterPowerFailure(3).values(2)).hasSize(121);
    }

    @Test
    void aSmallDiskHasSmallFilesAndRoundsThatFitThem() {
        disk.setCapacity(128 * SMALL_FILE);
        DurableLogs durable = started(30);
        durable.write("second");
        durable.write("x".repeat(SMALL_FILE));

        assertThat(WriteAheadFile.paths(ROOT)).allMatch(file -> disk.content(file).length <= SMALL_FILE);
        assertThat(afterPowerFailure(30).logs).allMatch(log -> log.view().logEndOffset() == 3);
    }

    @Test
    void isGoneAfterACleanShutdownAndAfterAReplay() {
        DurableLogs durable = started(2);
        durable.write("second");
        assertThat(ownFiles()).hasSize(3);
        durable.directory.close();
        assertThat(ownFiles()).isEmpty();

        durable = afterPowerFailure(2);
        durable.write("third");
        assertThat(durable.write("fourth")).isEqualTo(2);
        disk.powerGone();
        Fixture.directory(disk);
        assertThat(ownFiles()).isEmpty();
    }

    @Test
    void aTruncationStaysAndKeepsWhatIsBelowIt() throws IOException {
        DurableLogs durable = started(1);
        List.of("kept", "cut", "cut too").forEach(durable::write);

        durable.logs.get(0).truncateTo(3);
        durable.logs.get(0).truncateTo(2);
        disk.syncDirectory(FOLDER);

        assertThat(afterPowerFailure(1).values(0)).containsExactly("0=first", "1=kept");
    }

    @Test
    void aTruncationOnAFullDiskForcesTheSegment() {
        DurableLogs durable = started(1);
        List.of("kept", "cut").forEach(durable::write);
        refuse(FileAccess.RENAME, ".stamp.tmp", DiskErrors.NO_SPACE_LEFT);

        durable.logs.get(0).truncateTo(2);

        disk.processGone();
        assertThat(new DurableLogs(disk, 1, DURABLE, SMALL_FILE).values(0)).containsExactly("0=first", "1=kept");
        assertThat(afterPowerFailure(1).values(0)).startsWith("0=first", "1=kept");
    }

    @Test
    void undoesNoCompactionThatOvertakesTheFlushOfItsSegment() {
        LogConfig compacted =
                CompactionRig.COMPACTED.toBuilder().flushMessages(1).build();
        DurableLogs durable = new DurableLogs(disk, 1, compacted, SMALL_FILE);
        List.of("same", "same", "same").forEach(durable::write);
        PartitionLog log = durable.logs.get(0);
        CompactionRig.seal(log);
        CompactionRig.compact(log, NOW);
        List<String> left = durable.values(0);

        disk.processGone();

        assertThat(left).startsWith("2=same");
        assertThat(new DurableLogs(disk, 1, compacted, SMALL_FILE).values(0)).isEqualTo(left);
    }

    @Test
    void neverFillsALogThatWasMadeAnew() {
        DurableLogs durable = started(1);
        durable.write("old");
        durable.directory.deleteLog(durable.logs.get(0)).run();
        durable.logs.set(0, durable.open(0, DURABLE));
        durable.write("again");

        assertThat(afterPowerFailure(1).values(0)).containsExactly("0=again");
    }

    @Test
    void keepsTheRecordsOfAnAbandonedLog() {
        DurableLogs durable = started(3, SMALL_FILE);
        durable.write("second");
        durable.logs.remove(2).abandon();
        durable.logs.get(1).abandon();
        durable.logs.remove(1);
        durable.open(1, DURABLE);
        for (int count = 0; count < 50; count++) {
            durable.write("v" + count);
            durable.runBackground();
        }

        DurableLogs after = afterPowerFailure(3);
        assertThat(List.of(after.values(1), after.values(2))).containsOnly(List.of("0=first", "1=second"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"FORCE", "WRITE"})
    void itsFailureFailsTheRoundAndTheDirectory(FileAccess access) {
        DurableLogs durable = started(2);
        durable.write("second");
        refuse(access, "write-ahead-0", "Input/output error");
        durable.logs.forEach(log -> DurableLogs.append(log, 1, "third"));

        for (FlushTicket ticket :
                durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList()) {
            assertThatThrownBy(ticket::force).matches(durable.directory::isFailedBy);
        }
        assertThat(afterPowerFailure(2).values(1)).containsExactly("0=first", "1=second");
    }

    @Test
    void noRoundFollowsAFailedFsync() {
        DurableLogs durable = started(40);
        refuse(FileAccess.FORCE, "write-ahead-0", "Input/output error");
        durable.logs.forEach(log -> Fixture.append(log, batchWith(WriteAheadLog.ROUND_BYTES / 20)));

        assertThat(durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList())
                .allSatisfy(ticket -> assertThatThrownBy(ticket::force).matches(durable.directory::isFailedBy));
    }

    @Test
    void aLogThatIsDeletedWhileItsEntryWaitsSpoilsNoRound() {
        DurableLogs durable = started(2);
        durable.logs.forEach(log -> DurableLogs.append(log, 1, "second"));
        List<FlushTicket> tickets =
                durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList();
        durable.directory.deleteLog(durable.logs.get(0)).run();

        tickets.forEach(FlushTicket::force);

        DurableLogs after = afterPowerFailure(2);
        assertThat(after.values(0)).isEmpty();
        assertThat(after.values(1)).containsExactly("0=first", "1=second");
    }

    @Test
    void doesNotGrowIntoTheReserveOfTheDisk() throws IOException {
        disk.setCapacity(1 << 20);
        LogDirectoryOptions reserving = new LogDirectoryOptions(100, 100, new ProducerMemory(Long.MAX_VALUE), true);
        DurableLogs durable =
                new DurableLogs(LogDirectory.open(disk, ROOT, reserving), 1, DURABLE, WriteAheadLog.FILE_BYTES);
        List.of("first", "second").forEach(durable::write);
        int size = disk.content(FIRST_FILE).length;
        DurableLogs.append(durable.logs.get(0), 1, "third");
        disk.setCapacity(disk.usedBytes() + DiskReserve.bytesOf(disk.usedBytes()) / 2);
        durable.directory.tendReserve();

        durable.flush();

        assertThat(disk.content(FIRST_FILE)).hasSize(size);
        disk.setCapacity(Long.MAX_VALUE);
        assertThat(afterPowerFailure(1).values(0)).containsExactly("0=first", "1=second", "2=third");
    }

    @Test
    void aFileIsNeverReusedAfterTheFsyncOfOneOfItsSegmentsHasFailed() {
        DurableLogs durable = started(2, SMALL_FILE);
        durable.write("second");
        durable.logs.remove(1).abandon();
        while (durable.background.isEmpty()) {
            durable.write("more");
        }
        disk.failNextForceOf("orders-1/00000000000000000000.log");

        assertThatThrownBy(durable::runBackground).matches(durable.directory::isFailedBy);

        durable.directory.checkpoint();
        assertThat(IntStream.range(0, 30).map(n -> durable.write("v" + n))).containsOnly(0);
        assertThat(afterPowerFailure(2).values(1)).containsExactly("0=first", "1=second");
    }

    @Test
    void aReclaimThatLacksFileHandlesGoesOnAtTheNextCheckpoint() {
        DurableLogs durable = started(2, SMALL_FILE);
        durable.write("second");
        durable.logs.remove(1).abandon();
        while (durable.write("more") > 0) {
            assertThat(durable.background).hasSizeLessThan(2);
        }
        disk.refuseNextOpen();
        assertThatThrownBy(durable::runBackground).matches(failure -> !durable.directory.isFailedBy(failure));

        durable.directory.checkpoint();

        assertThat(durable.write("again")).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"WRITE write-ahead-0", "OPEN write-ahead-0", "READ .log"})
    void aLogForcesItsOwnSegmentWhenItsEntryIsRefused(String where) {
        DurableLogs durable = started(1);
        refuse(FileAccess.valueOf(where.split(" ", -1)[0]), where.split(" ", -1)[1], DiskErrors.NO_SPACE_LEFT);

        durable.write("second");
        assertThat(durable.write("third")).isOne();

        assertThat(afterPowerFailure(1).values(0)).containsExactly("0=first", "1=second", "2=third");
    }

    @Test
    void aLogWithoutRoomForAStampForcesItsOwnSegment() {
        DurableLogs durable = new DurableLogs(disk, 1, DURABLE, SMALL_FILE);
        refuse(FileAccess.OPEN, ".stamp.tmp", DiskErrors.NO_SPACE_LEFT);

        assertThat(List.of(durable.write("a"), durable.write("b"), durable.write("c")))
                .containsExactly(0, 0, 1);
        assertThat(afterPowerFailure(1).values(0)).hasSize(3);
    }

    @Test
    void aStampThatTheDiskRefusesFailsTheFlush() {
        DurableLogs durable = new DurableLogs(disk, 1, DURABLE, SMALL_FILE);
        refuse(FileAccess.OPEN, ".stamp.tmp", "Input/output error");

        assertThatThrownBy(() -> durable.write("a")).isInstanceOf(StorageException.class);
    }

    @Test
    void aWrongBitAnywhereCostsOneEntryAndIsNoticed() {
        DurableLogs written = started(2);
        written.write("second");
        int entryBytes = disk.content(FIRST_FILE).length / 2;

        for (int at = 0; at < entryBytes; at++) {
            InMemoryDisk damaged = new InMemoryDisk();
            DurableLogs durable = new DurableLogs(damaged, 2, DURABLE, WriteAheadLog.FILE_BYTES);
            List.of("first", "second", "third").forEach(durable::write);
            damaged.powerGone();
            byte[] content = damaged.content(FIRST_FILE);
            content[at] ^= (byte) 0x80;
            damaged.setContent(FIRST_FILE, content);

            DurableLogs after = new DurableLogs(damaged, 2, DURABLE, WriteAheadLog.FILE_BYTES);

            assertThat(after.values(1)).containsExactly("0=first", "1=second", "2=third");
            assertThat(after.logs.get(0).view().holes())
                    .extracting(hole -> hole.from() + "-" + hole.to())
                    .containsExactly("1-2");
            assertThat(Fixture.read(after.logs.get(0).view(), 2)).containsExactly("2=third");
        }
    }

    @Test
    void whatAFailedFsyncHasLeftInThePageCacheIsWrittenAgain() {
        DurableLogs durable = started(1);
        String large = "x".repeat(WriteAheadLog.MAX_ENTRY_BYTES);
        disk.failNextForceOf(".log");
        assertThatThrownBy(() -> durable.write(large)).hasMessageContaining("forcing the log");
        disk.processGone();
        refuse(FileAccess.READ, ".log", "Input/output error");
        refuse(FileAccess.WRITE, ".log", "Input/output error");
        assertThatThrownBy(() -> new DurableLogs(disk, 1, DURABLE, WriteAheadLog.FILE_BYTES))
                .hasMessageContaining("reboot the machine and delete 00000000000000000000.log.unwritten.tmp");
        disk.processGone();

        new DurableLogs(disk, 1, DURABLE, WriteAheadLog.FILE_BYTES).write("third");

        assertThat(afterPowerFailure(1).values(0)).containsExactly("0=first", "1=" + large, "2=third");
        assertThat(disk.files()).noneMatch(file -> file.toString().contains("unwritten"));
    }

    @Test
    void aReplayGoesOnIfTheDiskHasNoRoomForItsCheckpoint() {
        started(1).write("second");
        refuse(FileAccess.WRITE, DirectoryCheckpoints.RECOVERY_POINTS + ".tmp", DiskErrors.NO_SPACE_LEFT);

        assertThat(afterPowerFailure(1).values(0)).containsExactly("0=first", "1=second");
    }

    @Test
    void logsThatWaitForTheStartCheckpointShareAWrite() throws Exception {
        DurableLogs durable = started(8);
        List<Thread> flushes = new ArrayList<>();
        for (PartitionLog log : durable.logs) {
            log.updateHighWatermark(1);
            log.advanceLogStart(1);
            flushes.add(new Thread(log.prepareDueFlush(NOW)::force));
        }
        AtomicInteger writes = new AtomicInteger();
        String checkpoint = DirectoryCheckpoints.LOG_STARTS + ".tmp";
        flushes.forEach(unused -> disk.beforeNext(FileAccess.RENAME, checkpoint, file -> writes.incrementAndGet()));
        disk.beforeNext(
                FileAccess.OPEN, checkpoint, file -> flushes.subList(1, 8).forEach(this::startUntilItRaises));

        flushes.get(0).start();
        for (Thread flush : flushes) {
            flush.join();
        }

        assertThat(writes).hasValue(2);
        assertThat(afterPowerFailure(8).logs).allMatch(log -> log.view().logStartOffset() == 1);
    }

    /** For a caller within the disk, which lets the flush use it meanwhile. */
    private void startUntilItRaises(Thread flush) {
        flush.start();
        await().pollInSameThread().pollDelay(Duration.ZERO).until(() -> {
            disk.wait(10);
            StackTraceElement[] stack = flush.getStackTrace();
            return flush.getState() == Thread.State.BLOCKED
                    && stack[0].getMethodName().equals("raiseLogStart");
        });
    }

    @Test
    void aLostOrUnreadableFileLeavesALogThatIsKnownToBeShort() {
        DurableLogs durable = started(1);
        List.of("second", "third").forEach(durable::write);
        durable.directory.checkpoint();
        refuse(FileAccess.READ, "write-ahead-0", "Input/output error");

        DurableLogs after = afterPowerFailure(1);

        assertThat(after.values(0)).containsExactly("0=first");
        assertThat(after.directory.takeShortened(PARTITION)).isTrue();
    }

    @Test
    void aReplayThatFindsNoRoomKeepsItsFiles() {
        started(1).write("second");
        disk.powerGone();
        disk.setCapacity(disk.usedBytes());

        assertThatThrownBy(() -> Fixture.directory(disk)).hasMessageContaining("cannot be written back");

        disk.setCapacity(Long.MAX_VALUE);
        assertThat(afterPowerFailure(1).values(0)).containsExactly("0=first", "1=second");
    }

    @Test
    void aSalvageSeesTheReplayedSegments() throws Exception {
        started(1).write("second");
        disk.syncDirectory(ROOT);
        disk.powerGone();

        try (StoppedLog stopped = new StoppedLog(disk, FOLDER)) {
            stopped.planSalvage(Map.of());
        }

        assertThat(ownFiles()).isEmpty();
        assertThat(new String(disk.content(SegmentFiles.path(FOLDER, 0, ".log")), StandardCharsets.ISO_8859_1))
                .contains("second");
    }

    @Test
    void doesNotGrowIntoTheReserve() {
        disk.setCapacity(400_000);
        LogDirectory directory = LogDirectory.open(
                disk, ROOT, new LogDirectoryOptions(100, 100, new ProducerMemory(Long.MAX_VALUE), true));
        directory.writeAhead().start(WriteAheadLog.FILE_BYTES, Runnable::run);
        PartitionLog log = Fixture.open(directory, DURABLE);
        for (int count = 0; count < 2; count++) {
            Fixture.appendMany(log, 1);
            disk.setCapacity(count == 0 ? 400_000 : disk.usedBytes() + 10);
            directory.tendReserve();
            FlushTicket ticket = log.prepareDueFlush(NOW);
            ticket.force();
            log.flushed(ticket);
        }

        assertThat(disk.exists(FIRST_FILE)).isFalse();
        assertThat(log.flushedOffset()).isEqualTo(2);
    }
}
