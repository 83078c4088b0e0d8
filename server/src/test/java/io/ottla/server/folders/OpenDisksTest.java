package io.ottla.server.folders;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
@Tag("part:broker")
class OpenDisksTest {
    @TempDir
    Path data;

    @Test
    void aStartThatEndsBeforeItRegistersKeepsTheMarkOfTheCleanShutdown() {
        NodeOptions options = NodeOptions.dev(data).onFreePorts();
        Node.start(options).close();
        NodeSettings settings = NodeSettings.of(options);
        long epoch = CleanShutdown.read(settings.logDirs());
        assertThat(epoch).isPositive();

        try (OpenDisks disks = OpenDisks.open(FoundFolders.look(data, settings), settings.broker())) {
            assertThat(disks.cleanShutdownEpoch()).isEqualTo(epoch);
            assertThat(CleanShutdown.read(settings.logDirs()))
                    .as("what a kill now leaves")
                    .isEqualTo(epoch);
            disks.closedBeforeServing();
        }
        assertThat(CleanShutdown.read(settings.logDirs())).isEqualTo(epoch);

        Node.start(options).kill();
        assertThat(CleanShutdown.read(settings.logDirs())).isEqualTo(CleanShutdown.NOT_CLEAN);
    }
}
