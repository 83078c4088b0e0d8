package io.ottla.storage;

import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.appendMany;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.checkpoint.OffsetCheckpointFile;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.simulated.FileAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lowering a checkpoint on a full disk, where the file need not hold what was last written to it. */
class OffsetCheckpointFileTest extends LogFixture {
    private static final Path FILE = ROOT.resolve("offsets");

    private final OffsetCheckpointFile checkpoint = new OffsetCheckpointFile(disk, ROOT, "offsets");
    private final Map<TopicPartition, Long> offsets = new HashMap<>(Map.of(PARTITION, 100L));

    @Test
    void aFileThatWasNeverWrittenStaysAbsent() throws IOException {
        failToWriteThenLowerTo(50);

        assertThat(disk.exists(FILE)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, 49, 49", "0, 50, 50", "0, 51, 50", "1, 99, 99"})
    void onlyAHigherEntryOfThePartitionIsOverwritten(int partition, long before, long after) throws IOException {
        TopicPartition stored = new TopicPartition(PARTITION.topic(), partition);
        checkpoint.write(Map.of(stored, before));

        failToWriteThenLowerTo(50);

        assertThat(checkpoint.read()).isEqualTo(Map.of(stored, after));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0\n1\norders 0\n", "0\n1\norders zero 7\n"})
    void aDamagedEntryVoidsTheFile(String content) throws IOException {
        AtomicFile.replace(disk, FILE, content);

        assertThat(checkpoint.read()).isEmpty();
    }

    @Test
    void noWrongBitGivesAPartitionAnotherOffset() throws IOException {
        checkpoint.write(offsets);
        byte[] intact = disk.content(FILE);

        for (int bit = 0; bit < 8 * intact.length; bit++) {
            byte[] flipped = intact.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            disk.setContent(FILE, flipped);

            assertThat(checkpoint.read().getOrDefault(PARTITION, 100L))
                    .as("bit %d", bit)
                    .isEqualTo(100);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0\n1\norders 0 7\n",
                "0\n2\norders 0 7\n#crc32c 0 0\n",
                "0\n2\norders 0 7\n#crc32c 0 123\n",
                "0\n2\n#crc32c 0 123\norders 0 7\n"
            })
    void aFileThatKafkaOrAnOlderVersionWroteIsBelieved(String content) throws IOException {
        AtomicFile.replace(disk, FILE, content);

        assertThat(checkpoint.read()).isEqualTo(Map.of(PARTITION, 7L));
    }

    /** A file system that copies on write needs room even to overwrite. */
    @Test
    void highWatermarksThatCannotBeOverwrittenAreDeleted() {
        appendMany(log, 3);
        commitAll();
        directory.checkpoint();
        disk.setCapacity(disk.usedBytes());
        disk.beforeNext(FileAccess.WRITE, DirectoryCheckpoints.HIGH_WATERMARKS, failure(DiskErrors.NO_SPACE_LEFT));

        log.truncateTo(1);

        assertThat(disk.exists(ROOT.resolve(DirectoryCheckpoints.HIGH_WATERMARKS)))
                .isFalse();
        assertThat(log.view().logEndOffset()).isEqualTo(1);
    }

    private void failToWriteThenLowerTo(long limit) throws IOException {
        disk.setCapacity(disk.usedBytes());
        assertThatThrownBy(() -> checkpoint.write(offsets)).hasMessage(DiskErrors.NO_SPACE_LEFT);
        checkpoint.lower(offsets, PARTITION, limit);
    }
}
