package io.ottla.storage;

import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk.Mode;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A harmless surprise in a folder is no damage and no failed disk (safety rule P4). */
class OperatorHabitsTest extends DamagedLogFixture {
    private static final Path ELSEWHERE = Path.of("/elsewhere");

    @Test
    void sealedFilesThatTheNodeMayOnlyReadAreServed() {
        directory.close();
        for (String kind : List.of(
                SegmentFiles.LOG, SegmentFiles.OFFSET_INDEX, SegmentFiles.TIME_INDEX, SegmentFiles.TRANSACTION_INDEX)) {
            disk.deny(file(10, kind), Mode.READ_WRITE);
        }
        reopen();

        assertWhole();
    }

    @Test
    void aFileThatTheNodeMayNotReadIsNoHole() {
        disk.deny(file(10, SegmentFiles.LOG), Mode.READ_WRITE, Mode.READ);
        restart();

        assertThatThrownBy(this::checkAll)
                .hasMessageContainingAll(file(10, SegmentFiles.LOG).toString(), "permission denied");
        assertThat(log.view().holes()).isEmpty();

        disk.deny(file(10, SegmentFiles.LOG));
        assertWhole();
    }

    @Test
    void anAppendNamesTheFileThatTheNodeMayNotWrite() {
        disk.deny(file(30, SegmentFiles.LOG), Mode.READ_WRITE);
        restart();
        assertServesAllBut(offset -> false);

        assertThatThrownBy(() -> Fixture.appendMany(log, 1))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("permission denied")
                .matches(failure -> !directory.isFailedBy(failure));
    }

    @Test
    void anAppendNoticesThatWritingIsAllowedAgain() {
        disk.deny(file(30, SegmentFiles.LOG), Mode.READ_WRITE);
        restart();
        assertServesAllBut(offset -> false);
        disk.deny(file(30, SegmentFiles.LOG));

        Fixture.appendMany(log, 1);

        assertThat(log.view().logEndOffset()).isEqualTo(END + 1);
    }

    @Test
    void subfoldersStayWithTheLogAndGoWithIt() throws IOException {
        List<Path> backups = List.of(backupIn("indexes"), backupIn("old.tmp"), backupIn("old.cleaned"));
        restart();
        assertThat(backups).allMatch(disk::exists);

        directory.deleteLog(log).run();

        assertThat(folders()).isEmpty();
    }

    @Test
    void aFolderThatCannotBeDeletedStopsNoStart() throws IOException {
        Path backup = backupIn("indexes");
        Deletion unused = directory.deleteLog(log);
        directory.close();
        Path denied = ROOT.resolve(folders().get(0)).resolve(FOLDER.relativize(backup));
        disk.deny(denied, Mode.CREATE);

        LogDirectory started = Fixture.directory(disk);

        assertThat(started.leftOver()).hasSize(1);
        disk.deny(denied);
        started.leftOver().get(0).run();
        assertThat(folders()).isEmpty();
    }

    @Test
    void aFolderWithoutSegmentsIsKeptForItsSubfolder() throws IOException {
        directory.close();
        disk.createDirectories(FOLDER.resolve("segments"));
        for (long base : List.of(0, 10, 20, 30)) {
            Path segment = file(base, SegmentFiles.LOG);
            disk.rename(segment, FOLDER.resolve("segments").resolve(segment.getFileName()));
        }

        assertThat(Fixture.directory(disk).found()).isEmpty();
        assertThat(disk.files())
                .filteredOn(file -> file.toString().endsWith(SegmentFiles.LOG))
                .hasSize(4);
    }

    @Test
    void aFolderThatIsMovedHereGetsNoCheckpointOfAnEarlierLog() throws IOException {
        directory.close();
        disk.rename(FOLDER, ELSEWHERE);
        DirectoryCheckpoints.read(disk, ROOT).raiseLogStart(PARTITION, 1_000);
        Fixture.directory(disk).close();
        disk.rename(ELSEWHERE, FOLDER);

        reopen();

        assertThat(List.of(log.view().logStartOffset(), log.view().logEndOffset()))
                .containsExactly(0L, (long) END);
    }

    @Test
    void aFolderThatTheNodeMayNotReadTakesOnlyItsLogOffline() {
        log.advanceLogStart(5);
        directory.close();
        Path identity = FOLDER.resolve(PartitionMetadataFile.NAME);
        disk.deny(identity, Mode.READ);

        try (LogDirectory started = Fixture.directory(disk)) {
            started.openLog(new TopicPartition("other", 0), new Uuid(1, 1), LogConfig.DEFAULT, NOW);
            assertThatThrownBy(() -> Fixture.open(started, LogConfig.DEFAULT))
                    .hasMessageContaining("permission denied");
        }
        disk.deny(identity);
        reopen();

        assertThat(List.of(log.view().logStartOffset(), log.view().logEndOffset()))
                .containsExactly(5L, (long) END);
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup-20270104", "orders-0.do-not-delete"})
    void aStartDeletesNoForeignFile(String folder) throws IOException {
        disk.createDirectories(ROOT.resolve(folder));
        disk.open(ROOT.resolve(folder).resolve("orders.tgz"), Mode.CREATE).close();

        restart();

        assertThat(disk.files()).anyMatch(file -> file.endsWith("orders.tgz"));
    }

    private Path backupIn(String subfolder) throws IOException {
        Path backup = FOLDER.resolve(subfolder).resolve("00000000000000000000.index");
        disk.createDirectories(backup.getParent());
        disk.open(backup, Mode.CREATE).close();
        return backup;
    }

    private List<String> folders() throws IOException {
        return disk.list(ROOT).stream()
                .filter(DirectoryEntry::directory)
                .map(DirectoryEntry::name)
                .toList();
    }
}
