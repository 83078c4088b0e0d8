package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.earlier.TemporaryNames;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.writeahead.SegmentStamp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log has notes of every kind, in one file or as 0.3.0 left them (safety rule P5). */
class LogNotesTest {
    private static final Path FOLDER = LogFixture.FOLDER;
    private static final CopiedGaps GAPS = new CopiedGaps(3, 1_000, 7);

    private InMemoryDisk disk;
    private PartitionLog log;

    /** Three segments, copied gaps, and a cut that is not forced. */
    private void write() {
        disk = new InMemoryDisk();
        LogDirectory directory = Fixture.directory(disk);
        log = Fixture.open(directory, Fixture.SMALL);
        Fixture.appendMany(log, 70);
        log.deleteExpired(NOW);
        log.cuts().noteGaps(GAPS);
        Fixture.flush(log);
        directory.checkpoint();
        log.truncateTo(69);
    }

    /** The process has ended, and has left the same notes in the three files of level 4. */
    private void writeLevel4() throws IOException {
        write();
        disk.processGone();
        String segments = new String(disk.content(FOLDER.resolve(LogNotes.NAME)), StandardCharsets.UTF_8)
                .replaceAll("(?m)^(version|copied|unforced-cut|end).*\n", "");
        disk.delete(FOLDER.resolve(LogNotes.NAME));
        create(TemporaryNames.SEGMENTS, segments + "end " + LogNotes.checksum(segments) + "\n");
        create(TemporaryNames.GAPS, GAPS.line());
        create(TemporaryNames.CUT, "");
        disk.syncDirectory(FOLDER);
    }

    private void create(String name, String text) throws IOException {
        AtomicFile.replace(disk, FOLDER.resolve(name), StandardCharsets.UTF_8.encode(text), true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashAtAnyStepOfTheMigrationLosesNoNote(boolean power) throws IOException {
        boolean died = true;
        for (int steps = 0; died; steps++) {
            writeLevel4();
            LogDirectory directory = Fixture.directory(disk);
            disk.dieAfter(steps);
            try {
                Fixture.open(directory, Fixture.SMALL);
                died = false;
            } catch (InMemoryDisk.Died midway) {
                assertThat(steps).isLessThan(500);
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

        Fixture.open(Fixture.directory(disk), Fixture.SMALL);

        assertThat(names()).contains(LogNotes.NAME).noneMatch(name -> name.endsWith(".tmp"));
        disk.processGone();
        assertNotesHold(true);
    }

    @Test
    void onAFullDiskTheLogOpensAndALaterWriteMigratesIt() throws IOException {
        writeLevel4();
        LogDirectory directory = Fixture.directory(disk);
        disk.beforeNext(
                FileAccess.WRITE, LogNotes.NAME + AtomicFile.TEMPORARY, file -> disk.setCapacity(disk.usedBytes()));

        PartitionLog opened = Fixture.open(directory, Fixture.SMALL);
        assertThat(opened.view().openGaps()).contains(GAPS);
        assertThat(names()).containsAll(TemporaryNames.NOTES).doesNotContain(LogNotes.NAME);
        disk.setCapacity(Long.MAX_VALUE);
        Fixture.flush(opened);

        assertThat(names()).contains(LogNotes.NAME).doesNotContainAnyElementsOf(TemporaryNames.NOTES);
    }

    @Test
    void aStampOfLevel4KeepsItsRecords() throws IOException {
        disk = new InMemoryDisk();
        DurableLogs logs = DurableLogs.started(disk, 1);
        assertThat(logs.write("second")).isOne();
        Path stamp = SegmentStamp.in(disk, FOLDER).getFirst().file();
        disk.rename(stamp, Path.of(stamp + ".tmp"));
        disk.syncDirectory(FOLDER);

        assertThat(DurableLogs.afterPowerFailure(disk, 1).values(0)).containsExactly("0=first", "1=second");
        assertThat(names()).noneMatch(name -> name.endsWith(".tmp"));
    }

    @Test
    void aRunningNodeWritesDeletedNotesAgain() throws IOException {
        write();
        log.deleteExpired(NOW);
        disk.delete(FOLDER.resolve(LogNotes.NAME));

        log.deleteExpired(NOW);

        disk.processGone();
        assertNotesHold(true);
    }

    @Test
    void theNotesOfANewerVersionAreLeftAlone() {
        write();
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
        write();
        int length = disk.content(FOLDER.resolve(LogNotes.NAME)).length;
        for (int at = 0; at < length; at++) {
            write();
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
