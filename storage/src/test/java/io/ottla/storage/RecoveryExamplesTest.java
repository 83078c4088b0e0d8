package io.ottla.storage;

import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged folders, and what the table in {@code docs/internals/disks.md} says that a start does with them. */
class RecoveryExamplesTest extends DamagedLogFixture {
    private static final int IN_VALUE = 65;

    @Test
    void aMissingSegmentIsAHole() throws IOException {
        directory.close();
        deleteSegment(10);

        assertThat(start()).isEqualTo("0 to 40, holes [10 to 20]");
    }

    @Test
    void withoutNotesItIsAGap() throws IOException {
        directory.close();
        deleteSegment(10);
        disk.delete(FOLDER.resolve(LogNotes.NAME));

        assertThat(start()).isEqualTo("0 to 40, holes []");
    }

    @Test
    void aWrongBitInASealedSegmentWaitsForACheck() {
        directory.close();
        flip(13, IN_VALUE, 1);

        assertThat(start()).isEqualTo("0 to 40, holes []");
    }

    @Test
    void aMissingIndexBringsItToLight() throws IOException {
        directory.close();
        flip(13, IN_VALUE, 1);
        disk.delete(file(10, SegmentFiles.OFFSET_INDEX));

        assertThat(start()).isEqualTo("0 to 40, holes [13 to 14], set aside");
    }

    @Test
    void aShortenedSealedSegmentIsAHole() throws IOException {
        directory.close();
        harm(Harm.SHORTENED);

        assertThat(start()).isEqualTo("0 to 40, holes [14 to 20]");
    }

    @Test
    void aMissingFirstSegmentIsAHole() throws IOException {
        directory.close();
        deleteSegment(0);

        assertThat(start()).isEqualTo("0 to 40, holes [0 to 10]");
    }

    @Test
    void aTornWriteIsDeleted() throws IOException {
        crash(30, 30);
        cut(30, position(36) + 30);

        assertThat(start()).isEqualTo("0 to 36, holes []");
    }

    @Test
    void damageBelowTheWatermarkEndsTheLogAndIsSetAside() throws IOException {
        crash(30, 40);
        flip(33, IN_VALUE, 1);

        assertThat(start()).isEqualTo("0 to 33, holes [], set aside");
        assertThat(directory.strays().cutTails()).hasSize(1);
    }

    @Test
    void segmentsBehindALostTailAreSetAside() throws IOException {
        crash(20, 20);
        cut(20, position(25));

        assertThat(start()).isEqualTo("0 to 25, holes [], set aside");
    }

    @Test
    void aLogBelowItsStartIsSetAside() throws IOException {
        directory.close();
        DirectoryCheckpoints.read(disk, ROOT).raiseLogStart(PARTITION, 1_000);

        assertThat(start()).isEqualTo("1000 to 1000, holes [], set aside");
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 13, 18, 19})
    void aSplitSegmentThatIsPutBackRestoresTheLog(long damaged) throws IOException {
        directory.close();
        byte[] original = disk.content(file(10, SegmentFiles.LOG));
        flip(damaged, IN_VALUE, 1);
        disk.delete(file(10, SegmentFiles.OFFSET_INDEX));
        reopen();
        directory.close();
        disk.setContent(file(10, SegmentFiles.LOG), original);
        disk.delete(file(10, SegmentFiles.OFFSET_INDEX));

        assertThat(start()).startsWith("0 to 40, holes []");
        assertServesAllBut(offset -> false);
        assertThat(log.view().abortedTransactions(0, END)).contains(aborted);
    }

    @Test
    void aReportedHoleOutlastsTheLossOfTheCheckpoints() throws IOException {
        directory.close();
        deleteSegment(10);
        reopen();
        crash(0, 0);

        assertThat(start()).isEqualTo("0 to 40, holes [10 to 20]");
    }

    private void crash(long recoveryPoint, long highWatermark) throws IOException {
        DirectoryCheckpoints.read(disk, ROOT).lower(PARTITION, recoveryPoint, 0, highWatermark);
    }

    private void cut(long segment, int bytes) {
        disk.setContent(
                file(segment, SegmentFiles.LOG), Arrays.copyOf(disk.content(file(segment, SegmentFiles.LOG)), bytes));
    }

    private void deleteSegment(long base) throws IOException {
        for (String kind : List.of(SegmentFiles.LOG, SegmentFiles.OFFSET_INDEX, SegmentFiles.TIME_INDEX)) {
            disk.delete(file(base, kind));
        }
    }

    private String start() {
        reopen();
        LogView view = log.view();
        boolean hasStray = disk.files().stream()
                .anyMatch(file -> file.getParent().toString().endsWith("-stray"));
        return view.logStartOffset() + " to " + view.logEndOffset() + ", holes "
                + view.holes().stream()
                        .map(hole -> hole.from() + " to " + hole.to())
                        .toList()
                + (hasStray ? ", set aside" : "");
    }
}
