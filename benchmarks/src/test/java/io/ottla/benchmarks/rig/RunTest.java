package io.ottla.benchmarks.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class RunTest {
    @Test
    void aRunEndsItsProcessesAndDeletesOnlyItsOwnData(@TempDir Path home) throws Exception {
        assumeTrue(Files.getFileStore(home).getUsableSpace() > Run.NEEDED_BYTES, "a run needs 6 GiB of free disk");
        Path notes =
                Files.writeString(Files.createDirectory(home.resolve("work")).resolve("notes.txt"), "mine");
        Options options = new Options();
        options.home = home;
        Path data;
        Child child;

        try (Run run = new Run("start", options, Files.createDirectory(home.resolve("results")))) {
            data = Files.createFile(run.work("node").resolve("data"));
            child = Child.start(run.log("cat"), Map.of(), List.of("cat"));
            assertThat(child.isAlive()).isTrue();
        }

        assertThat(child.isAlive()).isFalse();
        assertThat(data).doesNotExist();
        assertThat(notes).hasContent("mine");
    }
}
