package io.ottla.actors.node.forced;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.ForcedLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnforcedTopicsFileTest {
    private static final UUID PROCESS = UUID.randomUUID();
    private static final Uuid TOPIC = Uuid.randomUuid();

    @TempDir
    Path folder;

    @Test
    void theNextProcessReadsTheLastList() {
        assertThat(open().atStart()).isEmpty();

        write(Optional.of(Set.of(TOPIC)));
        assertThat(open().atStart()).contains(new ForcedLogs(PROCESS, List.of(TOPIC)));

        write(Optional.of(Set.of()));
        assertThat(open().atStart()).contains(new ForcedLogs(PROCESS, List.of()));

        write(Optional.empty());
        assertThat(open().atStart()).isEmpty();
    }

    @Test
    void aShortenedOrChangedFileVouchesForNothing() throws IOException {
        write(Optional.of(Set.of(TOPIC)));
        Path file = folder.resolve("unforced-topics");
        byte[] whole = Files.readAllBytes(file);

        for (int at = 0; at < whole.length; at++) {
            Files.write(file, Arrays.copyOf(whole, at));
            assertThat(open().atStart()).as("cut at %d", at).isEmpty();
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            Files.write(file, changed);
            assertThat(open().atStart()).as("changed at %d", at).isEmpty();
        }
    }

    private void write(Optional<Set<Uuid>> topics) {
        open().write(PROCESS, new UnforcedTopics.Listed(topics))
                .toCompletableFuture()
                .join();
    }

    private UnforcedTopicsFile open() {
        return new UnforcedTopicsFile(Optional.of(folder), Runnable::run);
    }
}
