package io.ottla.streams.runtime.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointTest {
    private static final TopicPartition CHANGELOG = new TopicPartition("changelog", 0);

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
