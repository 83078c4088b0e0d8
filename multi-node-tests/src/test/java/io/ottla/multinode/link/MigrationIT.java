package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.connect.ConnectWorker;
import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows docs/migrate-from-kafka.md from a real Apache Kafka with a Connect worker to Ottla, and back. */
@Tag("system")
@Tag("part:mirror")
class MigrationIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String GROUP = "billing";
    private static final int ORDERS_PER_PHASE = 2_000;

    @RegisterExtension
    final Peers peers = new Peers();

    private final List<String> free = FreePorts.addresses(3);
    private final String ottla = free.get(0);
    private final List<Integer> billed = new ArrayList<>();
    private String kafka;
    private Path folder;
    private MigrationPage page;
    private int written;

    @Test
    void aGroupAndAConnectorContinueWhereTheyStopped() throws IOException {
        ConnectWorker worker = startKafkaWithItsUsers();

        page.follow("2. Start");
        assertThat(page.follow("3. Create")).contains(GROUP, "producer_byte_rate");
        assertThat(page.run("./ottla quota list --bootstrap $OTTLA"))
                .isEqualTo(page.run("./ottla quota list --bootstrap $KAFKA"));
        assertThat(page.run("./ottla user list --bootstrap $OTTLA"))
                .isEqualTo(page.run("./ottla user list --bootstrap $KAFKA"));
        page.follow("4. Copy");
        writeOrders(kafka);
        bill(kafka, 700);
        copyLines(kafka, "while-mirroring");

        worker.process().terminate();
        assertThat(page.follow("5. Switch")).contains("orders: writable");
        assertThat(records(ottla)).isEqualTo(records(kafka));
        assertThat(page.run("./ottla acl list --bootstrap $OTTLA"))
                .contains(GROUP)
                .isEqualTo(page.run("./ottla acl list --bootstrap $KAFKA"));
        assertThat(page.run("./ottla topic describe orders --bootstrap $OTTLA"))
                .containsPattern("retention.ms\\W+864000000")
                .containsPattern("min.insync.replicas\\W+2");
        writeOrders(ottla);
        bill(ottla, 3_000);

        Plugins.installFileConnectors(Files.createDirectories(folder.resolve("ottla-data/plugins")));
        assertThat(page.follow("6. Move")).contains("lines");
        copyLines(ottla, "moved");

        // Kafka has no such setting.
        page.run("./ottla topic alter orders --config ottla.tier.roll.ms=3600000 --bootstrap $OTTLA");
        page.follow("Go back");
        await().ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(JavaClients.readAll(kafka, ORDERS.topic())).hasSize(written));
        awaitTranslatedOffset();
        bill(kafka, written - billed.size());
        assertThat(billed).isEqualTo(IntStream.range(0, written).boxed().toList());
    }

    private ConnectWorker startKafkaWithItsUsers() throws IOException {
        ApacheKafka.Node node = ApacheKafka.startNode(peers, "old-kafka", usual -> {
            Map<String, String> all = new HashMap<>(usual);
            all.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            all.put("super.users", "User:ANONYMOUS");
            return all;
        });
        kafka = node.bootstrap();
        ConnectWorker worker = ConnectWorker.start(peers, kafka, "old-worker", 1, 60_000);
        folder = peers.folder("migration").toAbsolutePath();
        page = new MigrationPage(
                peers, folder, Map.of("KAFKA", kafka, "OTTLA", ottla, "HTTP", free.get(1), "NODE", free.get(2)));
        Files.copy(node.data().resolveSibling("server.properties"), folder.resolve("server.properties"));
        Files.copy(worker.file(), folder.resolve("connect-distributed.properties"));
        Files.writeString(folder.resolve("billing.password"), "only-for-this-test\n");

        page.run("./ottla user add billing --password-file billing.password --bootstrap $KAFKA");
        page.run("./ottla quota set --user billing producer_byte_rate=1048576 --bootstrap $KAFKA");
        page.run("./ottla acl add --user ops --cluster --operation alter --bootstrap $KAFKA");
        page.run("./ottla acl add --user billing --topic orders --group billing --consumer --bootstrap $KAFKA");
        JavaClients.createTopic(
                kafka, ORDERS.topic(), 1, Map.of("retention.ms", "864000000", "min.insync.replicas", "2"));
        writeOrders(kafka);
        bill(kafka, 500);

        JavaClients.createTopic(kafka, "lines", 1, Map.of());
        Path lines = Files.createFile(folder.resolve("lines.txt"));
        Map<String, String> source =
                Map.of("connector.class", "FileStreamSource", "file", lines.toString(), "topic", "lines");
        await().until(() -> worker.put("/connectors/lines/config", source), answer -> answer.status() / 100 == 2);
        copyLines(kafka, "before");
        return worker;
    }

    /** Writes numbered records of 1 KiB in a transaction, after one that is aborted. */
    private void writeOrders(String bootstrap) {
        try (var producer = JavaClients.producer(bootstrap, Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            producer.beginTransaction();
            JavaClients.get(producer.send(new ProducerRecord<>(ORDERS.topic(), "-1", "aborted")));
            producer.abortTransaction();
            producer.beginTransaction();
            for (int i = 0; i < ORDERS_PER_PHASE; i++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), String.valueOf(written++), "x".repeat(1024)));
            }
            producer.commitTransaction();
        }
    }

    /** Reads so many records in the group, and commits. */
    private void bill(String bootstrap, int count) {
        int wanted = billed.size() + count;
        try (var consumer = JavaClients.consumer(
                bootstrap, Map.of("group.id", GROUP, "isolation.level", "read_committed", "max.poll.records", 1))) {
            consumer.subscribe(List.of(ORDERS.topic()));
            // A poll that only passes a transaction's marker returns at once, without records.
            long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
            while (billed.size() < wanted && System.nanoTime() < deadline) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> billed.add(Integer.valueOf(record.key())));
            }
            assertThat(billed.size()).as("billed records").isEqualTo(wanted);
            consumer.commitSync();
        }
    }

    /** Appends lines to the connector's file, and waits until the topic has each line of the file once. */
    private void copyLines(String bootstrap, String phase) throws IOException {
        Path file = folder.resolve("lines.txt");
        Files.write(
                file,
                IntStream.range(0, 200).mapToObj(line -> phase + "-" + line).toList(),
                StandardOpenOption.APPEND);
        List<String> all = Files.readAllLines(file);
        await().untilAsserted(() -> assertThat(JavaClients.readAll(bootstrap, "lines"))
                .extracting(ConsumerRecord::value)
                .isEqualTo(all));
    }

    private static List<String> records(String bootstrap) {
        return JavaClients.readAll(bootstrap, ORDERS.topic()).stream()
                .map(record -> record.offset() + ":" + record.key())
                .toList();
    }

    /** Waits until the group's offset stands before the first record that it has not read. */
    private void awaitTranslatedOffset() {
        try (Admin admin = JavaClients.admin(kafka)) {
            await().untilAsserted(() -> {
                OffsetAndMetadata committed = JavaClients.get(
                                admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata())
                        .get(ORDERS);
                assertThat(committed).isNotNull();
                assertThat(JavaClients.readAll(kafka, ORDERS.topic()))
                        .filteredOn(record -> record.offset() < committed.offset())
                        .hasSameSizeAs(billed);
            });
        }
    }
}
