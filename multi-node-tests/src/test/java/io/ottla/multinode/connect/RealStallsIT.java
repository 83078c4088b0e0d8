package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The stall rule on Debezium's PostgreSQL source and JDBC sink. An outage raises a stall, and health raises none. */
@Tag("long")
@Tag("part:connect")
class RealStallsIT {
    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final String TOPIC = "shop.public.orders";

    @RegisterExtension
    static final NodeExtension NODE =
            NodeExtension.with(settings -> settings.with("ottla.connect.stall.ms", String.valueOf(LIMIT.toMillis()))
                    .with("ottla.connect.session.timeout.ms", "10000")
                    .with("ottla.connect.restart.backoff.max.ms", "2000")
                    .with("ottla.connect.offset.flush.interval.ms", "1000"));

    private final ConnectClient api =
            new ConnectClient(NODE.process().addresses().http());
    private int rows;

    @Test
    void bothStallOnlyWhileTheyCannotWork() throws IOException {
        Plugins.installDebezium(Plugins.of(NODE.process()));
        try (Postgres origin = new Postgres();
                Postgres target = new Postgres()) {
            origin.create();
            target.create();
            origin.sql("CREATE TABLE orders (id int PRIMARY KEY, item text)");
            insert(origin);
            api.create("source", source(origin));
            api.create("sink", sink(target));
            awaitCopied(target);
            staysHealthy(() -> insert(origin), "source", "sink");
            staysHealthy(() -> {}, "source", "sink");

            origin.sql("BEGIN; INSERT INTO orders VALUES (-1, 'open'); PREPARE TRANSACTION 'open'");
            staysHealthy(() -> {}, "source");
            origin.sql("ROLLBACK PREPARED 'open'");

            origin.crash();
            awaitStall("source", "RetriableException");
            api.awaitHealthy("sink");
            origin.start();
            api.awaitHealthy("source");

            target.crash();
            insert(origin);
            awaitStall("sink", "");
            target.start();
            awaitCopied(target);

            try (var producer = JavaClients.producer(
                    NODE.bootstrap(), Map.of("transactional.id", "open", "transaction.timeout.ms", 600_000))) {
                producer.initTransactions();
                producer.beginTransaction();
                JavaClients.get(producer.send(new ProducerRecord<>(TOPIC, "withheld")));
                insert(origin);
                api.awaitTask("sink", "lag", "2");
                staysHealthy(() -> {}, "sink");
                assertThat(api.task("sink").path("lag").asLong()).isEqualTo(2);
                producer.abortTransaction();
            }
            awaitCopied(target);

            target.sql("ALTER TABLE orders_copy ADD CHECK (id <> " + (rows + 50) + ")");
            long bad = JavaClients.ends(NODE.bootstrap(), TOPIC)
                            .values()
                            .iterator()
                            .next()
                    + 49;
            origin.sql("INSERT INTO orders SELECT " + rows + " + n, 'tea' FROM generate_series(1, 100) n");
            api.awaitTask("sink", "trace", "stays failed");
            assertThat(api.task("sink").path("trace").asText())
                    .containsPattern("offsets? (\\d+ to )?(" + bad + "|" + (bad + 1) + "):")
                    .doesNotContain("offset " + (bad + 1) + ":");
        }
    }

    private void insert(Postgres database) {
        database.sql("INSERT INTO orders VALUES (" + ++rows + ", 'tea')");
    }

    private void awaitCopied(Postgres target) {
        await().atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(
                                target.sql("SELECT count(*) FROM orders_copy").strip())
                        .isEqualTo(String.valueOf(rows)));
        List.of("source", "sink").forEach(api::awaitHealthy);
    }

    private void staysHealthy(Runnable meanwhile, String... connectors) {
        await().during(LIMIT.plusSeconds(5))
                .atMost(LIMIT.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    meanwhile.run();
                    assertThat(connectors)
                            .allSatisfy(name -> assertThat(api.status(name).findValues("stalled"))
                                    .isEmpty());
                });
    }

    /** The stall lasts through the plugin's retries. */
    private void awaitStall(String connector, String reason) {
        await().during(LIMIT)
                .atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(
                                api.task(connector).at("/stalled/reason").asText())
                        .as("%s", api.task(connector))
                        .isNotEmpty()
                        .contains(reason));
    }

    private static Map<String, String> source(Postgres database) {
        return FileCopy.plus(
                Map.of(),
                "connector.class=io.debezium.connector.postgresql.PostgresConnector",
                "plugin.name=pgoutput",
                "database.hostname=127.0.0.1",
                "database.port=" + database.port(),
                "database.user=shop",
                "database.password=shop",
                "database.dbname=shop",
                "table.include.list=public.orders",
                "topic.prefix=shop",
                "retriable.restart.connector.wait.ms=3000");
    }

    private static Map<String, String> sink(Postgres database) {
        return FileCopy.plus(
                Map.of(),
                "connector.class=io.debezium.connector.jdbc.JdbcSinkConnector",
                "topics=" + TOPIC,
                "connection.url=jdbc:postgresql://127.0.0.1:" + database.port() + "/shop",
                "connection.username=shop",
                "connection.password=shop",
                "collection.name.format=orders_copy",
                "insert.mode=upsert",
                "primary.key.mode=record_key",
                "schema.evolution=basic");
    }
}
