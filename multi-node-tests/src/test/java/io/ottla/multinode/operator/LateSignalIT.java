package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A supervisor must not take a node for ready that it has told to stop. */
@Tag("system")
@Tag("part:cluster")
class LateSignalIT {
    /**
     * The log file is a named pipe. Opening it holds the start just before the ready line, until the pipe has a reader. The drain
     * keeps the process alive after that.
     */
    @Test
    void printsNoReadyLineAfterSigterm(@TempDir Path logs) throws IOException {
        Path pipe = logs.resolve("ottla.log");
        ClientProcess.command("mkfifo", pipe.toString()).output();
        NodeSettings settings = NodeSettings.named("late-signal")
                .with("ottla.log.dir", logs.toString())
                .with("ottla.shutdown.drain.ms", "2000");
        try (OttlaProcess node = OttlaProcess.launch(settings)) {
            node.awaitHealth("ready", 200);

            node.sigterm();
            await().until(() -> node.health("ready") != 200);
            // Opened for writing too, because a mere reader would wait for a writer.
            RandomAccessFile reader = new RandomAccessFile(pipe.toFile(), "rw");
            try (reader) {
                assertThat(node.awaitExit()).as(node.log()).isZero();
            }

            assertThat(node.said()).doesNotContain("Ottla is ready");
            node.closeAndForget();
        }
    }
}
