package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log of level 4 has notes of every kind, and its cluster is raised to level 5 (safety rule P5). */
class LogNotesTest {
    private static final Path FOLDER = LogFixture.FOLDER;
    private static final CopiedGaps GAPS = new CopiedGaps(3, 1_000, 7);

    private InMemoryDisk disk;
    private LogDirectory directory;
    private PartitionLog log;

    /** Three segments, copied gaps, and a cut that is not forced. */
    private void writeLevel4() {
        disk = new InMemoryDisk();
        directory = Fixture.directoryOfLevel4(disk);
        log = Fixture.open(directory, Fixture.SMALL);
        Fixture.appendMany(log, 70);
        log.deleteExpired(NOW);
        log.cuts().noteGaps(GAPS);
        forceOldNotes();
        Fixture.flush(log);
        directory.checkpoint();
        log.truncateTo(69);
        assertThat(names()).containsAll(LogNotes.OLD_NAMES).doesNotContain(LogNotes.NAME);
    }

    private void forceOldNotes() {
        try (var file = disk.open(FOLDER.resolve(LogNotes.OLD_SEGMENTS), InMemoryDisk.Mode.READ)) {
            file.force(true);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void nothingIsMigratedBeforeTheRaise() {
        writeLevel4();

        directory.migrateNotes(10);

        assertThat(names()).doesNotContain(LogNotes.NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashAtAnyStepOfTheMigrationLosesNoNote(boolean power) throws IOException {
        boolean died = true;
        for (int steps = 0; died; steps++) {
            writeLevel4();
            directory.useLastingNames();
            disk.dieAfter(steps);
            try {
                directory.migrateNotes(1);
                died = false;
            } catch (InMemoryDisk.Died midway) {
                assertThat(steps).isLessThan(50);
            }
            if (power) {
                disk.powerGone(new Random(steps));
            } else {
                disk.processGone();
            }

            assertNotesHold(!power);
        }
    }

    @Test
    void afterTheMigrationACleanUpOfTemporaryFilesFindsNothing() throws IOException {
        writeLevel4();
        directory.useLastingNames();

        directory.migrateNotes(1);

        assertThat(names()).contains(LogNotes.NAME).noneMatch(name -> name.endsWith(".tmp"));
        disk.processGone();
        assertNotesHold(true);
    }

    @Test
    void theMigrationWaitsOnAFullDisk() {
        writeLevel4();
        directory.useLastingNames();
        disk.setCapacity(disk.usedBytes());

        directory.migrateNotes(1);
        assertThat(names()).containsAll(LogNotes.OLD_NAMES).doesNotContain(LogNotes.NAME);
        disk.setCapacity(Long.MAX_VALUE);
        directory.migrateNotes(1);

        assertThat(names()).contains(LogNotes.NAME).doesNotContainAnyElementsOf(LogNotes.OLD_NAMES);
    }

    @Test
    void oneStepMigratesNoMoreLogsThanItMayAndNoneThatIsClosed() {
        disk = new InMemoryDisk();
        DurableLogs logs = new DurableLogs(Fixture.directoryOfLevel4(disk), 6, Fixture.SMALL, DurableLogs.SMALL_FILE);
        logs.logs.forEach(each -> Fixture.appendMany(each, 70));
        logs.logs.get(0).close();
        logs.directory.useLastingNames();

        List<Long> migrated = IntStream.range(0, 4)
                .mapToObj(step -> {
                    logs.directory.migrateNotes(2);
                    return disk.files().stream()
                            .filter(file -> file.endsWith(LogNotes.NAME))
                            .count();
                })
                .toList();

        assertThat(migrated).containsExactly(2L, 4L, 5L, 5L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStampThatIsRenamedKeepsItsRecords(boolean renameIsDurable) throws IOException {
        disk = new InMemoryDisk();
        DurableLogs logs =
                new DurableLogs(Fixture.directoryOfLevel4(disk), 1, DurableLogs.DURABLE, WriteAheadLog.FILE_BYTES);
        logs.write("first");
        logs.write("before");
        logs.directory.useLastingNames();
        logs.directory.migrateNotes(1);
        assertThat(logs.write("after")).isOne();
        assertThat(names()).anyMatch(name -> name.endsWith(".stamp")).noneMatch(name -> name.endsWith(".tmp"));
        if (renameIsDurable) {
            disk.syncDirectory(FOLDER);
        }

        assertThat(DurableLogs.afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=before", "2=after");
    }

    @ParameterizedTest
    @ValueSource(strings = {LogNotes.NAME, LogNotes.OLD_SEGMENTS})
    void aRunningNodeWritesDeletedNotesAgain(String name) throws IOException {
        writeLevel4();
        if (name.equals(LogNotes.NAME)) {
            directory.useLastingNames();
            directory.migrateNotes(1);
        }
        log.deleteExpired(NOW);
        disk.delete(FOLDER.resolve(name));

        log.deleteExpired(NOW);

        disk.processGone();
        assertNotesHold(true);
    }

    @Test
    void theNotesOfANewerVersionAreLeftAlone() {
        writeLevel4();
        directory.useLastingNames();
        directory.migrateNotes(1);
        String newer = "version 2\nend " + LogNotes.checksum("version 2\n") + "\n";
        disk.setContent(FOLDER.resolve(LogNotes.NAME), Fixture.bytes(newer));
        disk.processGone();

        assertThatThrownBy(() -> Fixture.open(Fixture.directory(disk), Fixture.SMALL))
                .hasMessageContaining("a newer version");
        assertThat(disk.content(FOLDER.resolve(LogNotes.NAME)))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(newer);
    }

    @Test
    void noWrongByteInTheNotesCostsARecordOrStopsTheStart() {
        writeLevel4();
        directory.useLastingNames();
        directory.migrateNotes(1);
        int length = disk.content(FOLDER.resolve(LogNotes.NAME)).length;
        for (int at = 0; at < length; at++) {
            writeLevel4();
            directory.useLastingNames();
            directory.migrateNotes(1);
            byte[] content = disk.content(FOLDER.resolve(LogNotes.NAME));
            content[at] ^= (byte) (1 << (at % 8));
            disk.setContent(FOLDER.resolve(LogNotes.NAME), content);
            disk.processGone();

            assertThat(Fixture.read(
                            Fixture.open(Fixture.directory(disk), Fixture.SMALL).view(), 0))
                    .hasSize(69);
        }
    }

    /** Opens the log without its second segment. */
    private void assertNotesHold(boolean hasUnforcedCut) throws IOException {
        long second = log.view().nextOffset(0);
        disk.delete(LogFixture.file(second, SegmentFiles.LOG));

        PartitionLog opened = Fixture.open(Fixture.directory(disk), Fixture.SMALL);

        assertThat(opened.view().holes()).extracting(Hole::from).containsExactly(second);
        assertThat(opened.view().openGaps()).contains(GAPS);
        assertThat(opened.hasUnforcedCut() || !hasUnforcedCut).isTrue();
    }

    private List<String> names() {
        return disk.files().stream()
                .filter(file -> FOLDER.equals(file.getParent()))
                .map(file -> file.getFileName().toString())
                .toList();
    }
}
