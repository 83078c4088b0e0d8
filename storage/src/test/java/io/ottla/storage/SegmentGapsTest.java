package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery distinguishes compaction gaps from a segment tail that a power failure took. */
class SegmentGapsTest {
    private static final Path FOLDER = Fixture.ROOT.resolve(Fixture.PARTITION.toString());

    private final InMemoryDisk disk = new InMemoryDisk();
    private final LogDirectory directory = Fixture.directory(disk);
    private final PartitionLog log = Fixture.open(directory, Fixture.SMALL);

    @ParameterizedTest
    @ValueSource(ints = {15, 20})
    void keepsSegmentsWrittenAfterATruncationIntoAGap(int offset) {
        replicate(0, 1, 20);
        log.truncateTo(offset);
        assertThat(log.view().logEndOffset()).isEqualTo(2);
        replicateIntoNewSegment(21);
        log.updateHighWatermark(22);
        directory.checkpoint();

        assertThat(recovered()).containsExactly("0=v", "1=v", "21=v");
    }

    @Test
    void endsTheLogWhereACompactedSegmentLostItsUnflushedTail() {
        replicate(0, 5, 6);
        replicateIntoNewSegment(7);
        dropThirdBatch();

        assertThat(recovered()).containsExactly("0=v", "5=v");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptsAnOlderVersionsGapInFlushedDataWhenIndexesAreRebuilt(boolean clean) throws IOException {
        replicate(0, 1, 19);
        replicateIntoNewSegment(20);
        Fixture.flush(log);
        directory.checkpoint();
        if (clean) {
            directory.close();
            disk.delete(Fixture.ROOT.resolve(DirectoryCheckpoints.RECOVERY_POINTS));
        }
        dropThirdBatch();
        disk.delete(SegmentFiles.path(FOLDER, 0, SegmentFiles.OFFSET_INDEX));
        disk.delete(FOLDER.resolve(LogNotes.NAME));

        assertThat(recovered()).containsExactly("0=v", "1=v", "20=v");
    }

    private void replicate(long... offsets) {
        for (long offset : offsets) {
            ByteBuffer batch = Fixture.batch("v").buffer();
            BatchHeader.assign(batch, 0, offset, 1);
            log.appendAsFollower(MemoryRecords.readableRecords(batch), 1, Fixture.NOW);
        }
    }

    private void replicateIntoNewSegment(long offset) {
        log.updateConfig(Fixture.SMALL.toBuilder().segmentBytes(100).build());
        replicate(offset);
        assertThat(log.view().segmentCount()).isEqualTo(2);
    }

    private void dropThirdBatch() {
        Path file = SegmentFiles.path(FOLDER, 0, SegmentFiles.LOG);
        disk.setContent(
                file, Arrays.copyOf(disk.content(file), 2 * Fixture.batch("v").sizeInBytes()));
    }

    private List<String> recovered() {
        disk.processGone();
        return Fixture.read(Fixture.open(Fixture.directory(disk), Fixture.SMALL).view(), 0);
    }
}
