package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No checksum covers a time index, so retention goes by the batches (safety rule R12). The newest record is not the last one. */
class DamagedTimeIndexTest extends LogFixture {
    private static final Path INDEX = file(0, SegmentFiles.TIME_INDEX);
    private static final long RETENTION_MS = 1_000;

    private byte[] intact;

    @BeforeEach
    void sealOneSegment() {
        configure(config -> config.indexIntervalBytes(0).retentionMs(RETENTION_MS));
        for (long ageMs : new long[] {9_000, 8_000, 0, 7_000, 6_000}) {
            append(log, timed(NOW - ageMs));
        }
        roll();
        append(log, timed(NOW + 10 * RETENTION_MS));
        commitAll();
        directory.close();
        intact = disk.content(INDEX);
    }

    @Test
    void noWrongBitChangesTheSegmentsAge() {
        for (int bit = 0; bit < 8 * intact.length; bit++) {
            byte[] flipped = intact.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            reopenWith(flipped);

            assertThat(log.view().segment(0))
                    .as("bit %d", bit)
                    .satisfies(segment -> assertThat(segment.newestMs()).isEqualTo(NOW));
            directory.close();
        }
    }

    @Test
    void aZeroedIndexLetsTheSegmentExpireWhenItsNewestRecordDoes() {
        reopenWith(new byte[intact.length]);

        assertThat(log.deleteExpired(NOW + RETENTION_MS)).isEmpty();
        assertThat(log.deleteExpired(NOW + RETENTION_MS + 1)).hasSize(1);
    }

    @Test
    void anIndexThatLacksItsLastEntriesIsNotBelieved() throws Exception {
        reopenWith(Arrays.copyOf(intact, 12));

        assertThat(log.view().segment(0).newestMs()).isEqualTo(NOW);
    }

    @Test
    void theEntryCountsIfItsBatchIsDamaged() {
        int batchBytes = timed(NOW).sizeInBytes();
        damage(file(0, SegmentFiles.LOG), bytes -> bytes.putInt(2 * batchBytes + 8, 0));
        reopenWith(intact);

        assertThat(log.deleteExpired(NOW + RETENTION_MS)).isEmpty();
    }

    @Test
    void theEntryCountsIfItsBatchHasAWrongTime() {
        damage(file(0, SegmentFiles.LOG), bytes -> bytes.putLong(2 * timed(NOW).sizeInBytes() + 35, 1));
        reopenWith(intact);

        assertThat(log.deleteExpired(NOW + RETENTION_MS)).isEmpty();
    }

    @Test
    void noWrongBitInASegmentMovesALookUpByTimeAhead() {
        Path segment = file(0, SegmentFiles.LOG);
        byte[] whole = disk.content(segment);
        reopenWith(intact);

        for (int bit = 0; bit < 8 * whole.length; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            disk.setContent(segment, flipped);
            try {
                assertThat(log.view().offsetForTimestamp(NOW - 1).orElseThrow().offset())
                        .as("bit %d", bit)
                        .isLessThanOrEqualTo(2);
            } catch (SuspectBatchException damage) {
                assertThat(damage.offset()).isZero();
            }
        }
    }

    @Test
    void theEntryCountsIfTheSegmentCannotBeRead() {
        reopenWith(intact);
        disk.beforeNext(FileAccess.READ, "00000000000000000000.log", failure("Input/output error"));

        assertThat(log.deleteExpired(NOW + RETENTION_MS)).isEmpty();
        assertThat(log.deleteExpired(NOW + RETENTION_MS + 1)).hasSize(1);
    }

    private void reopenWith(byte[] index) {
        disk.setContent(INDEX, index);
        reopen();
        commitAll();
    }
}
