package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows docs/migrate-in-stages.md with a real Apache Kafka: an application moves, replays, goes back and moves again. */
@Tag("system")
@Tag("part:mirror")
class StagedMigrationIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String INVOICES = "invoices";
    private static final String GROUP = "billing";
    private static final String STATUS = "./ottla mirror link status --url http://$HTTP";

    @RegisterExtension
    final Peers peers = new Peers();

    private final List<String> free = FreePorts.addresses(3);
    private final String ottla = free.get(0);

    @Test
    void anApplicationKeepsItsRecordsAndItsPlaceThroughAllStages() throws IOException {
        ApacheKafka.Node node = ApacheKafka.startNode(peers, "old-kafka");
        String kafka = node.bootstrap();
        Path folder = peers.folder("migration").toAbsolutePath();
        Files.copy(node.data().resolveSibling("server.properties"), folder.resolve("server.properties"));
        MigrationPage page = new MigrationPage(
                peers, folder, Map.of("KAFKA", kafka, "OTTLA", ottla, "HTTP", free.get(1), "NODE", free.get(2)));
        for (String topic : List.of(ORDERS.topic(), INVOICES)) {
            JavaClients.createTopic(kafka, topic, 1, Map.of());
            JavaClients.produce(kafka, topic, 0, 10);
        }
        try (Admin admin = JavaClients.admin(kafka)) {
            // The group never reads this partition.
            JavaClients.get(admin.createPartitions(Map.of(ORDERS.topic(), NewPartitions.increaseTo(2)))
                    .all());
        }
        commit(kafka, 4);
        page.follow("2. Start");
        page.follow("4. Copy");
        awaitCommitted(ottla, 4);

        assertThat(page.follow("Move an application")).contains("invoices: writable");
        JavaClients.produce(ottla, INVOICES, 0, 5);

        page.follow("Replay");
        await().untilAsserted(() -> assertThat(page.run(STATUS)).contains("billing were lowered here"));
        awaitCommitted(ottla, 0);
        commit(ottla, 9);

        page.follow("Take an application back");
        awaitCommitted(kafka, 9);
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(invoices(kafka)).hasSize(15).isEqualTo(invoices(ottla)));
        page.run("kill %2");
        JavaClients.produce(kafka, INVOICES, 0, 3);
        await().untilAsserted(
                        () -> assertThat(page.run(STATUS)).contains("recreated").doesNotContain("left behind"));

        page.follow("Mirror its topics again");
        await().untilAsserted(() -> assertThat(page.run(STATUS)).containsPattern("invoices +MIRRORING"));

        assertThat(page.follow("The last stage")).contains("invoices: writable", "orders: writable");
        assertThat(invoices(ottla)).hasSize(18).isEqualTo(invoices(kafka));
        awaitCommitted(ottla, 9);
    }

    private static List<String> invoices(String bootstrap) {
        return JavaClients.readAll(bootstrap, INVOICES).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static void commit(String bootstrap, long offset) {
        try (Admin admin = JavaClients.admin(bootstrap)) {
            JavaClients.get(admin.alterConsumerGroupOffsets(GROUP, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                    .all());
        }
    }

    private static void awaitCommitted(String bootstrap, long offset) {
        try (Admin admin = JavaClients.admin(bootstrap)) {
            await().untilAsserted(() -> assertThat(JavaClients.get(
                            admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata()))
                    .hasEntrySatisfying(
                            ORDERS, found -> assertThat(found.offset()).isEqualTo(offset)));
        }
    }
}
