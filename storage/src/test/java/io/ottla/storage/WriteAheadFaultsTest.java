package io.ottla.storage;

import static io.ottla.storage.DurableLogs.DURABLE;
import static io.ottla.storage.DurableLogs.SMALL_FILE;
import static io.ottla.storage.DurableLogs.afterPowerFailure;
import static io.ottla.storage.DurableLogs.batchWith;
import static io.ottla.storage.DurableLogs.started;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.dump.LogDump;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.writeahead.SegmentStamp;
import io.ottla.storage.writeahead.WriteAheadEntry;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The write-ahead log on a disk that is full, fails or is damaged. */
class WriteAheadFaultsTest {
    private static final Path FIRST_FILE = ROOT.resolve("write-ahead-0");

    private final InMemoryDisk disk = new InMemoryDisk();

    private void refuse(FileAccess access, String suffix, String reason) {
        disk.beforeNext(access, suffix, file -> {
            throw new IOException(reason);
        });
    }

    @Test
    void aTruncationOnAFullDiskForcesTheSegment() {
        DurableLogs durable = started(disk, 1);
        List.of("kept", "cut").forEach(durable::write);
        refuse(FileAccess.RENAME, ".stamp", DiskErrors.NO_SPACE_LEFT);

        durable.logs.get(0).truncateTo(2);

        disk.processGone();
        assertThat(new DurableLogs(disk, 1, DURABLE, SMALL_FILE).values(0)).containsExactly("0=first", "1=kept");
        assertThat(afterPowerFailure(disk, 1).values(0)).startsWith("0=first", "1=kept");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FORCE", "WRITE"})
    void itsFailureFailsTheRoundAndTheDirectory(FileAccess access) {
        DurableLogs durable = started(disk, 2);
        durable.write("second");
        refuse(access, "write-ahead-0", "Input/output error");
        durable.logs.forEach(log -> DurableLogs.append(log, 1, "third"));

        for (FlushTicket ticket :
                durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList()) {
            assertThatThrownBy(ticket::force).matches(durable.directory::isFailedBy);
        }
        assertThat(afterPowerFailure(disk, 2).values(1)).containsExactly("0=first", "1=second");
    }

    /** The copies' names sort before and behind the log's. */
    @Test
    void aCopyOfALogsFolderTakesNoRecordsFromIt() throws IOException {
        DurableLogs durable = started(disk, 1);
        List.of("second", "third").forEach(durable::write);
        Path folder = durable.logs.get(0).directory();
        disk.powerGone();
        for (String name : List.of("a-copy-1", folder.getFileName() + "-2027-01-04")) {
            disk.createDirectories(ROOT.resolve(name));
            for (DirectoryEntry file : disk.list(folder)) {
                AtomicFile.replace(
                        disk,
                        ROOT.resolve(name).resolve(file.name()),
                        ByteBuffer.wrap(disk.content(folder.resolve(file.name()))));
            }
        }

        assertThat(new DurableLogs(disk, 1, DURABLE, SMALL_FILE).values(0))
                .containsExactly("0=first", "1=second", "2=third");
    }

    @Test
    void noRoundFollowsAFailedFsync() {
        DurableLogs durable = started(disk, 40);
        refuse(FileAccess.FORCE, "write-ahead-0", "Input/output error");
        durable.logs.forEach(log -> Fixture.append(log, batchWith(WriteAheadLog.BUFFER_BYTES / 20)));

        assertThat(durable.logs.stream().map(log -> log.prepareDueFlush(NOW)).toList())
                .allSatisfy(ticket -> assertThatThrownBy(ticket::force).matches(durable.directory::isFailedBy));
    }

    @Test
    void doesNotGrowIntoTheReserveOfTheDisk() throws IOException {
        disk.setCapacity(1 << 20);
        LogDirectoryOptions reserving = new LogDirectoryOptions(100, 100, LogDirectoryOptions.DEFAULT.heap(), true);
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
        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=second", "2=third");
    }

    @Test
    void isNotCreatedInTheReserveOfTheDisk() {
        disk.setCapacity(400_000);
        LogDirectory directory = LogDirectory.open(
                disk, ROOT, new LogDirectoryOptions(100, 100, LogDirectoryOptions.DEFAULT.heap(), true));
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

    @Test
    void aFileIsNeverReusedAfterTheFsyncOfOneOfItsSegmentsHasFailed() {
        DurableLogs durable = started(disk, 2, SMALL_FILE);
        durable.write("second");
        durable.logs.remove(1).abandon();
        while (durable.background.isEmpty()) {
            durable.write("more");
        }
        disk.failNextForceOf("orders-1/00000000000000000000.log");

        assertThatThrownBy(durable::runBackground).matches(durable.directory::isFailedBy);

        durable.directory.checkpoint();
        assertThat(IntStream.range(0, 30).map(n -> durable.write("v" + n))).containsOnly(0);
        assertThat(afterPowerFailure(disk, 2).values(1)).containsExactly("0=first", "1=second");
    }

    @Test
    void aReclaimThatLacksFileHandlesGoesOnAtTheNextCheckpoint() {
        DurableLogs durable = started(disk, 2, SMALL_FILE);
        durable.write("second");
        durable.logs.remove(1).abandon();
        while (durable.write("more") > 0) {
            assertThat(durable.background).hasSizeLessThanOrEqualTo(2);
        }
        disk.refuseNextOpen();
        assertThatThrownBy(durable::runBackground).matches(failure -> !durable.directory.isFailedBy(failure));
        durable.background.clear();

        durable.directory.checkpoint();

        assertThat(durable.write("again")).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"WRITE write-ahead-0", "OPEN write-ahead-0", "READ .log"})
    void aLogForcesItsOwnSegmentWhenItsEntryIsRefused(String where) {
        DurableLogs durable = started(disk, 1);
        refuse(FileAccess.valueOf(where.split(" ", -1)[0]), where.split(" ", -1)[1], DiskErrors.NO_SPACE_LEFT);

        durable.write("second");
        assertThat(durable.write("third")).isOne();

        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=second", "2=third");
    }

    @Test
    void aLogWithoutRoomForAStampForcesItsOwnSegment() {
        DurableLogs durable = new DurableLogs(disk, 1, DURABLE, SMALL_FILE);
        refuse(FileAccess.OPEN, ".stamp", DiskErrors.NO_SPACE_LEFT);

        assertThat(List.of(durable.write("a"), durable.write("b"), durable.write("c")))
                .containsExactly(0, 0, 1);
        assertThat(afterPowerFailure(disk, 1).values(0)).hasSize(3);
    }

    @Test
    void aStampThatTheDiskRefusesFailsTheFlush() {
        DurableLogs durable = new DurableLogs(disk, 1, DURABLE, SMALL_FILE);
        refuse(FileAccess.OPEN, ".stamp", "Input/output error");

        assertThatThrownBy(() -> durable.write("a")).isInstanceOf(StorageException.class);
    }

    @Test
    void aWrongBitAnywhereCostsOneEntryAndIsNoticed() {
        DurableLogs written = started(disk, 2);
        written.write("second");
        int entryBytes = WriteAheadEntry.HEADER_BYTES + Fixture.batch("second").sizeInBytes();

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
        DurableLogs durable = started(disk, 1);
        String large = "x".repeat(WriteAheadLog.MAX_ENTRY_BYTES);
        disk.failNextForceOf(".log");
        assertThatThrownBy(() -> durable.write(large)).hasMessageContaining("forcing the log");
        disk.processGone();
        refuse(FileAccess.READ, ".log", "Input/output error");
        refuse(FileAccess.WRITE, ".log", "Input/output error");
        assertThatThrownBy(() -> new DurableLogs(disk, 1, DURABLE, WriteAheadLog.FILE_BYTES))
                .hasMessageContaining("reboot the machine and delete 00000000000000000000.log.unwritten");
        disk.processGone();

        new DurableLogs(disk, 1, DURABLE, WriteAheadLog.FILE_BYTES).write("third");

        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=" + large, "2=third");
        assertThat(disk.files()).noneMatch(file -> file.toString().contains("unwritten"));
    }

    @Test
    void aReplayGoesOnIfTheDiskHasNoRoomForItsCheckpoint() {
        started(disk, 1).write("second");
        refuse(FileAccess.WRITE, DirectoryCheckpoints.RECOVERY_POINTS + ".tmp", DiskErrors.NO_SPACE_LEFT);

        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=second");
    }

    @Test
    void aLostOrUnreadableFileLeavesALogThatIsKnownToBeShort() {
        DurableLogs durable = started(disk, 1);
        List.of("second", "third").forEach(durable::write);
        durable.directory.checkpoint();
        refuse(FileAccess.READ, "write-ahead-0", "Input/output error");

        DurableLogs after = afterPowerFailure(disk, 1);

        assertThat(after.values(0)).containsExactly("0=first");
        assertThat(after.directory.takeShortened(PARTITION)).isTrue();
    }

    @Test
    void aReplayThatFindsNoRoomKeepsItsFiles() {
        started(disk, 1).write("second");
        disk.powerGone();
        disk.setCapacity(disk.usedBytes());

        assertThatThrownBy(() -> Fixture.directory(disk)).hasMessageContaining("cannot be written back");

        disk.setCapacity(Long.MAX_VALUE);
        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=second");
    }

    private void deleteStampsOf(String folder) throws IOException {
        for (SegmentStamp.Found stamp : SegmentStamp.in(disk, ROOT.resolve(folder))) {
            disk.delete(stamp.file());
        }
        disk.syncDirectory(ROOT.resolve(folder));
    }

    @Test
    void aLogWhoseStampIsDeletedGetsANewOneBeforeItAcknowledgesMore() throws IOException {
        DurableLogs durable = started(disk, 2);
        durable.write("second");
        deleteStampsOf("orders-0");

        durable.write("third");
        assertThat(afterPowerFailure(disk, 2).values(0)).containsExactly("0=first", "1=second", "2=third");

        DurableLogs again = afterPowerFailure(disk, 2);
        again.write("fourth");
        deleteStampsOf("orders-0");
        IntStream.range(0, 98).forEach(number -> again.write("v" + number));
        assertThat(again.write("last")).as("logs that write ahead").isEqualTo(2);
        assertThat(afterPowerFailure(disk, 2).values(0)).hasSize(103);
    }

    @Test
    void aLogWhoseStampIsDeletedCanBeTruncated() throws IOException {
        DurableLogs durable = started(disk, 1);
        List.of("kept", "cut").forEach(durable::write);
        deleteStampsOf("orders-0");

        durable.logs.get(0).truncateTo(2);
        durable.flush();

        assertThat(afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=kept");
    }

    @Test
    void isSetAsideIfALogEndsShortAndItsStampIsMissing() throws IOException {
        DurableLogs durable = started(disk, 2);
        List.of("second", "third").forEach(durable::write);
        durable.directory.checkpoint();
        disk.powerGone();
        deleteStampsOf("orders-1");

        DurableLogs after = afterPowerFailure(disk, 2);

        assertThat(after.values(0)).containsExactly("0=first", "1=second", "2=third");
        assertThat(after.values(1)).containsExactly("0=first");
        assertThat(after.directory.strays().cutTails()).hasSize(1);
        Path kept = after.directory.strays().cutTails().get(0);
        StringBuilder dump = new StringBuilder();
        new LogDump(disk, true).dump(kept.resolve("write-ahead-0"), dump);
        assertThat(dump).contains("offsets 1..1", "second", "offsets 2..2", "third");
        assertThat(afterPowerFailure(disk, 2).directory.strays().cutTails()).containsExactly(kept);
    }

    @Test
    void entriesOfDeletedTruncatedAndForcedLogsRaiseNoWarning() {
        DurableLogs durable = started(disk, 4);
        List.of("second", "third").forEach(durable::write);
        durable.directory.checkpoint();
        durable.directory.deleteLog(durable.logs.remove(3)).run();
        durable.logs.get(2).truncateTo(2);
        durable.flush();
        durable.logs.get(1).close();

        DurableLogs after = afterPowerFailure(disk, 3);

        assertThat(after.values(1)).hasSize(3);
        assertThat(after.values(2)).hasSize(2);
        assertThat(after.directory.strays().bytes()).isZero();
        assertThat(after.directory.strays().cutTails()).isEmpty();
    }
}
