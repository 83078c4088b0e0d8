package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The example of docs/iceberg.md, through a killed node. */
@Tag("system")
@Tag("part:connect")
class IcebergIT {
    private static final String TOPIC = "shop.public.orders";
    private static final String SINK = "orders-iceberg";

    @RegisterExtension
    static final ClusterExtension NODES = TableCopy.cluster(1);

    private final OttlaProcess node = NODES.cluster().nodes().get(0);
    private final ConnectClient api = new ConnectClient(node.addresses().http());
    private final TableCopy source = new TableCopy(NODES.cluster());

    @TempDir
    Path dir;

    @Test
    void theTableHasEachChangeOnceAndAStandstillIsAStall() throws IOException {
        try (Postgres database = new Postgres()) {
            Plugins.installPeer(Plugins.of(node), "iceberg");
            source.startSource(database, dir);
            String catalog = "jdbc:postgresql://127.0.0.1:" + database.port() + "/shop";
            String warehouse = dir.resolve("warehouse").toUri().toString();
            JavaClients.createTopic(node.bootstrap(), "control-iceberg", 1, Map.of());
            source.create(
                    "iceberg.md",
                    dir.resolve("iceberg.properties"),
                    "iceberg.catalog.uri=" + catalog,
                    "iceberg.catalog.warehouse=" + warehouse,
                    "iceberg.control.commit.interval-ms=2000",
                    "iceberg.control.commit.timeout-ms=5000",
                    "iceberg.kafka.session.timeout.ms=6000",
                    "consumer.override.group.id=lake");
            awaitCommitted(60);
            try (Admin admin = JavaClients.admin(node.bootstrap())) {
                assertThat(JavaClients.get(
                                admin.listConsumerGroupOffsets("lake-coord").partitionsToOffsetAndMetadata()))
                        .isNotEmpty();
            }
            source.change(database);

            node.kill9();
            source.change(database);
            node.restart();
            source.change(database);

            await().atMost(ClusterOfProcesses.WITHIN).untilAsserted(() -> {
                List<String> records = JavaClients.readAll(node.bootstrap(), TOPIC).stream()
                        .map(record -> record.value())
                        .filter(value -> value != null)
                        .toList();
                assertThat(records).anyMatch(value -> value.contains("\"id\":" + source.rows() + ","));
                awaitCommitted(0);
                List<String[]> rows = read(catalog, warehouse);
                assertThat(rows).hasSameSizeAs(records);
                assertThat(newest(rows))
                        .containsExactlyInAnyOrderElementsOf(
                                database.sql("TABLE orders").lines().toList());
            });
            api.awaitHealthy(SINK);

            // Without a coordinator the sink accepts records, and commits none.
            try (Admin admin = JavaClients.admin(node.bootstrap())) {
                // The plugin fails on a group that does not exist.
                JavaClients.get(admin.alterConsumerGroupOffsets(
                                "other", Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                        .all());
            }
            Map<String, String> config = new HashMap<>();
            api.get("/connectors/" + SINK + "/config")
                    .body()
                    .properties()
                    .forEach(setting ->
                            config.put(setting.getKey(), setting.getValue().asText()));
            api.create(SINK, FileCopy.plus(config, "iceberg.connect.group-id=other", "ottla.stall.ms=5000"));
            await().atMost(ClusterOfProcesses.WITHIN).untilAsserted(() -> {
                database.sql("UPDATE orders SET item = item || '.' WHERE id = 2");
                var task = api.task(SINK);
                assertThat(task.at("/stalled/reason").asText()).as("%s", task).contains("offsets stand still");
            });
            assertThat(api.task(SINK).path("uncommitted").asLong()).isPositive();
        }
    }

    private void awaitCommitted(long records) {
        await().atMost(ClusterOfProcesses.WITHIN).ignoreExceptions().untilAsserted(() -> {
            var task = api.task(SINK);
            assertThat(task.path("records").asLong()).as("%s", task).isGreaterThanOrEqualTo(records);
            assertThat(List.of(
                            task.path("lag").asLong(-1),
                            task.path("uncommitted").asLong(-1)))
                    .as("%s", task)
                    .containsOnly(0L);
        });
    }

    /** The position, the operation and the columns of each row. */
    private List<String[]> read(String catalog, String warehouse) throws IOException {
        return ClientProcess.command(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Plugins.of(node).resolve("iceberg") + "/*",
                        Build.peerSources().resolve("IcebergRows.java").toString(),
                        catalog,
                        warehouse)
                .output()
                .lines()
                .filter(line -> line.startsWith("row "))
                .map(line -> line.substring("row ".length()).split(" ", 3))
                .toList();
    }

    /** What the page's query gives. */
    private static List<String> newest(List<String[]> rows) {
        Map<String, String[]> byKey = new HashMap<>();
        rows.stream()
                .sorted(Comparator.comparingLong(row -> Long.parseLong(row[0])))
                .forEach(row -> byKey.put(row[2].substring(0, row[2].indexOf('|')), row));
        return byKey.values().stream()
                .filter(row -> !row[1].equals("d"))
                .map(row -> row[2])
                .toList();
    }
}
