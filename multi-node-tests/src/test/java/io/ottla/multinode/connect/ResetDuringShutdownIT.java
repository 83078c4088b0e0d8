package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task's node shuts down during a slow poll, and another node is asked to reset the connector's offsets. */
@Tag("system")
@Tag("part:connect")
class ResetDuringShutdownIT {
    private static final String OFFSETS = "/connectors/slow/offsets";

    @Test
    void theResetWaitsForTheTasksLastCommit(@TempDir Path dir, @TempDir Path classes) throws IOException {
        Path workerFile =
                Files.writeString(dir.resolve("worker.properties"), "task.shutdown.graceful.timeout.ms=20000");
        UnaryOperator<NodeSettings> connect = same -> same.with("ottla.roles", "connect")
                .with("ottla.connect.config", workerFile.toString())
                .with("ottla.connect.offset.flush.interval.ms", "600000")
                .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter");
        NodeSettings broker = NodeSettings.named("reset-shutdown").with("ottla.roles", "broker");
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(1, broker)) {
            List<OttlaProcess> nodes = List.of(cluster.join(connect), cluster.join(connect));
            for (OttlaProcess node : nodes) {
                Plugins.installScripted(Plugins.of(node), Files.createTempDirectory(classes, "node"));
                api(node).expect(200, "GET", "/connectors", Map.of());
            }
            ScriptedConnector source = new ScriptedConnector(cluster.bootstrap(), dir, "slow", false).withTopic();
            api(nodes.get(0)).create("slow", source.config());
            api(nodes.get(0)).awaitHealthy("slow");
            source.feed(1);
            await().until(source::hasAcceptedAll);
            // The task deletes the first file when it blocks. Before that, it would stop at once.
            source.set("fault-poll-block");
            source.set("always-poll-block");
            await().until(() -> !source.has("fault-poll-block"));
            String runner = api(nodes.get(0)).task("slow").path("worker_id").asText();
            int index = runner.equals(api(nodes.get(0)).id()) ? 0 : 1;
            OttlaProcess leaving = nodes.get(index);
            ConnectClient staying = api(nodes.get(1 - index));

            leaving.sigterm();
            await().until(() -> api(leaving).get("/connectors").status() != 200);
            staying.expect(204, "PUT", "/connectors/slow/stop", Map.of());
            CompletableFuture<ConnectClient.Answer> reset =
                    CompletableFuture.supplyAsync(() -> staying.delete(OFFSETS));
            await().during(Duration.ofSeconds(5))
                    .failFast(() -> assertThat(reset).isNotDone())
                    .until(leaving::isAlive);
            source.clear("always-poll-block");

            assertThat(reset.join().status()).isEqualTo(200);
            assertThat(leaving.awaitExit()).isZero();
            assertThat(staying.expect(200, "GET", OFFSETS, Map.of()).path("offsets"))
                    .isEmpty();
            cluster.closeAndForget();
        }
    }

    private static ConnectClient api(OttlaProcess node) {
        return new ConnectClient(node.addresses().http());
    }
}
