package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code log salvage} on the only replica of a partition. */
@Tag("nodes")
@Tag("part:cli")
class LogSalvageOnNodeTest {
    @TempDir
    Path folder;

    @Test
    void aHoleIsGivenUpOnlyOnAStoppedNodeAndOnlyWithExecute() throws Exception {
        NodeOptions options = NodeOptions.dev(folder.resolve("node")).onFreePorts();
        String log = folder.resolve("node/data/orders-0").toString();
        try (Node node = Node.start(options)) {
            String brokers = node.kafka().toString();
            run(
                    0,
                    "topic",
                    "create",
                    "orders",
                    "--partitions",
                    "1",
                    "--config",
                    "segment.bytes=1048576",
                    "-b",
                    brokers);
            Path line = Files.writeString(folder.resolve("line"), "x".repeat(600_000) + "\n");
            for (int record = 0; record < 3; record++) {
                run(0, "produce", "orders", "--file", line.toString(), "-b", brokers);
            }
            assertThat(run(1, "log", "salvage", log)).contains("stop it first");
        }
        Path second = segments(log).get(1);
        byte[] damaged = Files.readAllBytes(second);
        damaged[damaged.length / 2] ^= 1;
        Files.write(second, damaged);

        assertThat(run(1, "log", "salvage", log, "--outcome", "7=commit")).contains("begins at offset 7");
        assertThat(run(0, "log", "salvage", log)).contains("The offsets 1 to 1 are lost", "Nothing was changed");
        assertThat(second).hasBinaryContent(damaged);
        assertThat(run(0, "log", "salvage", log, "--execute")).contains("The offsets are given up");
        assertThat(run(0, "log", "salvage", log)).contains("The log has no hole");

        try (Node node = Node.start(options)) {
            assertThat(run(
                            0,
                            "tail",
                            "orders",
                            "--from",
                            "beginning",
                            "--json",
                            "-b",
                            node.kafka().toString()))
                    .contains("\"offset\":0", "\"offset\":2")
                    .doesNotContain("\"offset\":1");
        }
    }

    private static List<Path> segments(String log) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(log))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    private static String run(int exitCode, String... words) {
        CapturedCli cli = new CapturedCli();
        assertThat(cli.execute(words)).as(cli.err()).isEqualTo(exitCode);
        return cli.out() + cli.err();
    }
}
