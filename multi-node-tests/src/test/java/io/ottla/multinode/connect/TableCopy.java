package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** The PostgreSQL example of docs/connect.md on a cluster, with crashes of each kind of process. */
final class TableCopy {
    private static final String DIFFERENCES = """
            SELECT count(*) OVER () || ' differ, id ' || id, o.item, c.item FROM orders o FULL JOIN orders_copy c USING (id)
            WHERE o.item IS DISTINCT FROM c.item ORDER BY id LIMIT 5""";

    private final ClusterOfProcesses cluster;
    private int rows;

    TableCopy(ClusterOfProcesses cluster) {
        this.cluster = cluster;
    }

    /** The broker creates Debezium's topic. With the default of one replica, it may be on the node that is killed. */
    static ClusterExtension cluster(int nodes) {
        return ClusterExtension.with(
                nodes,
                settings -> settings.with("default.replication.factor", String.valueOf(nodes))
                        // A false expiry on a busy machine would cost another cold start of Debezium.
                        .with("ottla.connect.session.timeout.ms", "10000")
                        .with(
                                "ottla.connect.config",
                                Build.peerSources()
                                        .resolve("debezium-worker.properties")
                                        .toString())
                        .with("group.initial.rebalance.delay.ms", "0")
                        .with("ottla.connect.restart.backoff.max.ms", "1000")
                        .with("ottla.connect.offset.flush.interval.ms", "500"));
    }

    void runThroughCrashes(Path dir) throws IOException {
        try (Postgres database = new Postgres()) {
            start(database, dir);

            OttlaProcess source = owner("orders-source");
            change(database);
            source.kill9();
            change(database);
            if (cluster.nodes().size() == 1) {
                source.restart();
            }
            awaitEqualTables(database);

            change(database);
            await().untilAsserted(() -> Workers.kill9(owner("orders-sink")));
            change(database);
            database.crash();
            database.start();
            if (!source.isAlive()) {
                source.restart();
            }
            change(database);
            awaitEqualTables(database);
            List.of("orders-source", "orders-sink").forEach(api()::awaitHealthy);
        }
    }

    /** Creates the database, its first rows and the source. */
    void startSource(Postgres database, Path dir) throws IOException {
        for (OttlaProcess node : cluster.nodes()) {
            Plugins.installDebezium(Plugins.of(node));
        }
        database.create();
        database.sql("CREATE TABLE orders (id int PRIMARY KEY, item text)");
        change(database);
        // Debezium's own retries wait 10 s by default.
        create(
                "connect.md",
                dir.resolve("source.properties"),
                "database.hostname=127.0.0.1",
                "database.port=" + database.port(),
                "slot.retry.delay.ms=500",
                "retriable.restart.connector.wait.ms=500");
    }

    /** The highest id so far. */
    int rows() {
        return rows;
    }

    private void start(Postgres database, Path dir) throws IOException {
        startSource(database, dir);
        create(
                "connect.md",
                dir.resolve("sink.properties"),
                "connection.url=jdbc:postgresql://127.0.0.1:" + database.port() + "/shop");
        awaitEqualTables(database);
        change(database);
        // Without a committed streaming offset, Debezium repeats the snapshot and can miss deletes.
        await().until(
                        () -> api().get("/connectors/orders-source/offsets")
                                .body()
                                .findPath("offset"),
                        offset -> offset.has("lsn") && !offset.has("snapshot"));
        cluster.awaitAllInSync("shop.public.orders");
        cluster.awaitAllInSync("__consumer_offsets");
        awaitInternalTopicsInSync(cluster);
    }

    static void awaitInternalTopicsInSync(ClusterOfProcesses cluster) {
        cluster.awaitAllInSync("__transaction_state");
        List.of("configs", "configs-placement", "offsets", "status")
                .forEach(store -> cluster.awaitAllInSync("_ottla-connect-" + store));
    }

    /** Creates a connector from the file of this name on a page of the manual. */
    void create(String page, Path file, String... overrides) throws IOException {
        Stream<String> documented = Files.readAllLines(Build.compatibilityPage().resolveSibling(page)).stream()
                .dropWhile(line -> !line.startsWith("cat > " + file.getFileName()))
                .skip(1)
                .takeWhile(line -> !line.equals("END"));
        Files.write(file, Stream.concat(documented, Stream.of(overrides)).toList());
        Ottla.run("connect", "create", file.toString(), "--url", "http://" + api().id())
                .output();
    }

    private ConnectClient api() {
        return new ConnectClient(cluster.nodes().stream()
                .filter(OttlaProcess::isAlive)
                .findFirst()
                .orElseThrow()
                .addresses()
                .http());
    }

    private OttlaProcess owner(String connector) {
        String worker = await().until(
                        () -> api().task(connector),
                        task -> task.path("state").asText().equals("RUNNING"))
                .path("worker_id")
                .asText();
        return cluster.nodes().stream()
                .filter(node -> worker.endsWith(node.addresses().http().replaceFirst(".*:", ":")))
                .findFirst()
                .orElseThrow();
    }

    /** Each row is updated or deleted at most once, so a later change cannot hide a lost one. */
    void change(Postgres database) {
        database.sql(
                "UPDATE orders SET item = 'coffee' WHERE item = 'tea' AND id % 3 = 0; DELETE FROM orders WHERE id % 3 = 1;"
                        + "INSERT INTO orders SELECT " + rows + " + n, 'tea' FROM generate_series(1, 60) n");
        rows += 60;
    }

    private void awaitEqualTables(Postgres database) {
        try {
            await().atMost(ClusterOfProcesses.WITHIN)
                    .pollInterval(Duration.ofMillis(300))
                    .untilAsserted(() -> assertThat(database.sql(DIFFERENCES)).isBlank());
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "tables differ; " + summary("orders-source") + "; " + summary("orders-sink") + "; " + e.getCause());
        }
    }

    private String summary(String connector) {
        JsonNode status = api().status(connector);
        status.findParents("trace").forEach(unit -> ((ObjectNode) unit).remove("trace"));
        return status.toString();
    }
}
