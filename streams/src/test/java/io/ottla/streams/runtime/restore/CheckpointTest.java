package io.ottla.streams.runtime.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointTest {
    private static final TopicPartition CHANGELOG = new TopicPartition("changelog", 0);

    @Test
    void theFirstReleaseDoesNotTrustTheCheckpointOfAStoreWithHeaders(@TempDir Path folder) throws IOException {
        Path layout = Files.createDirectories(folder.resolve("rocksdb/s")).resolve("LAYOUT");
        Checkpoint checkpoint = new Checkpoint(folder);
        for (String format : List.of("TIMESTAMPED", "HEADERS")) {
            Files.writeString(layout, "ottla-store 1 KEY_VALUE " + format + "\n");
            checkpoint.write(Map.of(CHANGELOG, 5L), Set.of("s"));
            assertThat(checkpoint.read()).contains(Map.of(CHANGELOG, 5L));
            assertThat(Files.readAllLines(folder.resolve("checkpoint")).get(0))
                    .isEqualTo(format.equals("HEADERS") ? "ottla-checkpoint 2" : "ottla-checkpoint 1");
        }
    }

    @Test
    void aFailedWriteNamesTheFileAndKeepsThePreviousOffsets(@TempDir Path folder) throws IOException {
        Checkpoint checkpoint = new Checkpoint(folder);
        checkpoint.write(Map.of(CHANGELOG, 5L), Set.of());
        Path temporary = Files.createDirectory(folder.resolve("checkpoint.tmp"));

        assertThatThrownBy(() -> checkpoint.write(Map.of(CHANGELOG, 9L), Set.of()))
                .isInstanceOf(ProcessorStateException.class)
                .hasMessageContaining("Cannot write " + folder.resolve("checkpoint"));
        assertThat(checkpoint.read()).contains(Map.of(CHANGELOG, 5L));

        // A full disk leaves a partial file, which the next write must replace.
        Files.delete(temporary);
        Files.writeString(temporary, "partial".repeat(100));
        checkpoint.write(Map.of(CHANGELOG, 9L), Set.of());
        assertThat(checkpoint.read()).contains(Map.of(CHANGELOG, 9L));
    }
}
