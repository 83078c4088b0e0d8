package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --drain-dir} succeeds only when the directory is empty, because the operator then throws its disk away. */
@Tag("nodes")
@Tag("part:cli")
class DrainOnNodeTest {
    @TempDir
    Path folder;

    @Test
    void aDrainThatIsCancelledFailsAndOneThatEndsSucceeds() throws Exception {
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        NodeOptions options = NodeOptions.dev(folder.resolve("node"))
                .onFreePorts()
                .withSettings(Map.of(
                        "log.dirs",
                        first + "," + second,
                        BalanceSettings.BYTES_PER_SECOND,
                        "1",
                        BalanceSettings.HIGH_PERCENT,
                        "100",
                        "ottla.balance.disk.low.percent",
                        "100"));
        try (Node node = Node.start(options);
                Admin admin =
                        Admin.create(Map.of("bootstrap.servers", node.kafka().toString()))) {
            run(node, 0, "topic", "create", "orders", "--partitions", "2");
            Path lines = Files.writeString(folder.resolve("lines"), ("x".repeat(9_999) + "\n").repeat(600));
            run(node, 0, "produce", "orders", "--partition", "0", "--file", lines.toString());
            Path holder = Files.exists(first.resolve("orders-0")) ? first : second;
            String directory = "1:" + holder;

            CompletableFuture<CapturedCli> drain = CompletableFuture.supplyAsync(
                    () -> run(node, 1, "cluster", "balance", "--drain-dir", directory),
                    // On two cores, the common pool has one thread.
                    Thread.ofPlatform()::start);
            await().until(() -> run(node, 0, "cluster", "balance").out().contains("running"));
            assertThat(run(node, 0, "cluster", "balance", "--cancel").err()).contains("--uncordon " + directory);
            assertThat(drain.get().err()).contains("the drain was stopped, with 1 replica left");

            var faster = new AlterConfigOp(
                    new ConfigEntry(BalanceSettings.BYTES_PER_SECOND, "50000000"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(faster)))
                    .all()
                    .get();
            run(node, 0, "cluster", "balance", "--drain-dir", directory);
            assertThat(holder.resolve("orders-0")).doesNotExist();
        }
    }

    private static CapturedCli run(Node node, int exitCode, String... words) {
        CapturedCli cli = new CapturedCli();
        int actual = cli.execute(Stream.concat(
                        Stream.of(words), Stream.of("--bootstrap", node.kafka().toString()))
                .toArray(String[]::new));
        assertThat(actual).as(cli.err()).isEqualTo(exitCode);
        return cli;
    }
}
