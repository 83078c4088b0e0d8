package io.ottla.storage;

import static io.ottla.storage.DurableLogs.DURABLE;
import static io.ottla.storage.DurableLogs.SMALL_FILE;
import static io.ottla.storage.DurableLogs.afterPowerFailure;
import static io.ottla.storage.DurableLogs.batchWith;
import static io.ottla.storage.DurableLogs.started;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.directory.StoppedLog;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.writeahead.WriteAheadFile;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Tag("part:broker")
class WriteAheadTest {
    private static final Path FOLDER = ROOT.resolve("orders-0");

    private final InMemoryDisk disk = new InMemoryDisk();

    private List<Path> ownFiles() {
        return disk.files().stream()
                .filter(file -> file.toString().matches(".*(write-ahead-|\\.stamp).*"))
                .toList();
    }

    @Test
    void recordsArePrivateAlsoInADirectoryThatIsOpenToAll(@TempDir Path root) throws IOException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (LogDirectory directory = LogDirectory.open(Disk.real(), root, LogDirectoryOptions.DEFAULT)) {
            DurableLogs durable = new DurableLogs(directory, 20, DurableLogs.DURABLE, WriteAheadLog.FILE_BYTES);
            durable.write("first");
            assertThat(durable.write("second")).isPositive();

            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("orders-0"))))
                    .isEqualTo("rwx------");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("write-ahead-0"))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void aThousandLogsNeedOneFsync() {
        DurableLogs durable = started(disk, 1_000);
        disk.beforeNext(FileAccess.FORCE, "write-ahead-0", first -> disk.failNextForceOf(""));
        durable.logs.forEach(log -> DurableLogs.append(log, 1, "second"));
        List<FlushTicket> tickets =
                durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList();

        tickets.forEach(FlushTicket::force);

        disk.powerGone();
        assertThatThrownBy(() -> Fixture.directory(disk))
                .as("the next fsync is the replay's")
                .hasMessageContaining("fsync failed");
        DurableLogs after = afterPowerFailure(disk, 1_000);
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
        assertThat(afterPowerFailure(disk, 1).values(0)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void onlySmallAppendsPassThroughIt(int beyondLimit) {
        DurableLogs durable = started(disk, 40);
        int bytes = WriteAheadLog.MAX_ENTRY_BYTES + beyondLimit;
        int overhead = batchWith(bytes).sizeInBytes() - bytes;
        durable.logs.forEach(log -> Fixture.append(log, batchWith(bytes - overhead)));

        assertThat(40 * bytes).isGreaterThan(2 * WriteAheadLog.BUFFER_BYTES);
        assertThat(durable.flush()).isEqualTo(beyondLimit > 0 ? 0 : 40);
        assertThat(afterPowerFailure(disk, 40).logs).allMatch(log -> log.view().logEndOffset() == 2);
    }

    @Test
    void staysWithinItsTwoFilesAndWaitsForNoReclaim() {
        DurableLogs durable = started(disk, 3, SMALL_FILE);
        List<Integer> writtenAhead =
                IntStream.range(0, 20).mapToObj(n -> durable.write("v" + n)).toList();
        assertThat(writtenAhead).startsWith(3).endsWith(0);

        for (int count = 0; count < 100; count++) {
            durable.runBackground();
            assertThat(durable.write("w" + count)).isEqualTo(3);
        }

        assertThat(WriteAheadFile.paths(ROOT))
                .filteredOn(disk::exists)
                .hasSize(2)
                .allMatch(file -> disk.content(file).length <= SMALL_FILE);
        assertThat(afterPowerFailure(disk, 3).values(2)).hasSize(121);
    }

    @Test
    void aSmallDiskHasSmallFilesAndRoundsThatFitThem() {
        disk.setCapacity(128 * SMALL_FILE);
        DurableLogs durable = started(disk, 30);
        durable.write("second");
        durable.write("x".repeat(SMALL_FILE));

        assertThat(WriteAheadFile.paths(ROOT))
                .filteredOn(disk::exists)
                .hasSize(2)
                .allMatch(file -> disk.content(file).length <= SMALL_FILE);
        assertThat(afterPowerFailure(disk, 30).logs).allMatch(log -> log.view().logEndOffset() == 3);
    }

    @Test
    void isGoneAfterACleanShutdownAndAfterAReplay() {
        DurableLogs durable = started(disk, 2);
        durable.write("second");
        assertThat(ownFiles()).hasSize(3);
        durable.directory.close();
        assertThat(ownFiles()).isEmpty();

        durable = afterPowerFailure(disk, 2);
        durable.write("third");
        assertThat(durable.write("fourth")).isEqualTo(2);
        disk.powerGone();
        Fixture.directory(disk);
        assertThat(ownFiles()).isEmpty();
    }

    @Test
    void aTruncationStaysAndKeepsWhatIsBelowIt() throws IOException {
        DurableLogs durable = started(disk, 1);
        List.of("kept", "cut", "cut too").forEach(durable::write);

        durable.logs.get(0).truncateTo(3);
        durable.logs.get(0).truncateTo(2);
        disk.syncDirectory(FOLDER);

        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=kept");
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
        DurableLogs durable = started(disk, 1);
        durable.write("old");
        durable.directory.deleteLog(durable.logs.get(0)).run();
        durable.logs.set(0, durable.open(0, DURABLE));
        durable.write("again");

        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=again");
    }

    @Test
    void keepsTheRecordsOfAnAbandonedLog() {
        DurableLogs durable = started(disk, 3, SMALL_FILE);
        durable.write("second");
        durable.logs.remove(2).abandon();
        durable.logs.get(1).abandon();
        durable.logs.remove(1);
        durable.open(1, DURABLE);
        for (int count = 0; count < 50; count++) {
            durable.write("v" + count);
            durable.runBackground();
        }

        DurableLogs after = afterPowerFailure(disk, 3);
        assertThat(List.of(after.values(1), after.values(2))).containsOnly(List.of("0=first", "1=second"));
    }

    @Test
    void aLogThatIsDeletedWhileItsEntryWaitsSpoilsNoRound() {
        DurableLogs durable = started(disk, 2);
        durable.logs.forEach(log -> DurableLogs.append(log, 1, "second"));
        List<FlushTicket> tickets =
                durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList();
        durable.directory.deleteLog(durable.logs.get(0)).run();

        tickets.forEach(FlushTicket::force);

        DurableLogs after = afterPowerFailure(disk, 2);
        assertThat(after.values(0)).isEmpty();
        assertThat(after.values(1)).containsExactly("0=first", "1=second");
    }

    @Test
    void logsThatWaitForTheStartCheckpointShareAWrite() throws Exception {
        DurableLogs durable = started(disk, 8);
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
        assertThat(afterPowerFailure(disk, 8).logs).allMatch(log -> log.view().logStartOffset() == 1);
    }

    /** For a caller within the disk, which lets the flush use it meanwhile. */
    private void startUntilItRaises(Thread flush) {
        flush.start();
        await().pollInSameThread().pollDelay(Duration.ZERO).until(() -> {
            disk.wait(10);
            StackTraceElement[] stack = flush.getStackTrace();
            // A thread that has only just started has no frame, and may be blocked a moment later.
            return stack.length > 0
                    && flush.getState() == Thread.State.BLOCKED
                    && stack[0].getMethodName().equals("raiseLogStart");
        });
    }

    @Test
    void aLogThatBecomesDurableForcesAnEarlierDeletion() {
        DurableLogs durable = started(disk, 1);
        durable.write("second");
        PartitionLog log = durable.logs.get(0);
        log.updateConfig(LogConfig.builder().build());
        log.updateHighWatermark(2);
        log.advanceLogStart(1);

        log.updateConfig(DURABLE);
        durable.flush();

        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("1=second");
    }

    @Test
    void aSalvageSeesTheReplayedSegments() throws Exception {
        started(disk, 1).write("second");
        disk.syncDirectory(ROOT);
        disk.powerGone();

        try (StoppedLog stopped = new StoppedLog(disk, FOLDER)) {
            stopped.planSalvage(Map.of());
        }

        assertThat(ownFiles()).isEmpty();
        assertThat(new String(disk.content(SegmentFiles.path(FOLDER, 0, ".log")), StandardCharsets.ISO_8859_1))
                .contains("second");
    }
}
