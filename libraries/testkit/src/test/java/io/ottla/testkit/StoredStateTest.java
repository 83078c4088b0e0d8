package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records, producers and offsets are kept and removed as clients expect. */
@Tag("faults")
@Tag("part:cluster")
class StoredStateTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, ORDERS.topic());

    @Test
    void aFormerlyCompactedLogSurvivesKillsDuringAndAfterItsReassignment() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.builder()
                        .brokers(3)
                        .set("log.cleaner.backoff.ms", "50")
                        .start();
                Admin admin = Admin.create(client(cluster))) {
            NewTopic topic = new NewTopic(ORDERS.topic(), Map.of(0, List.of(1))).configs(Map.of("segment.ms", "1"));
            admin.createTopics(List.of(topic)).all().get();
            produce(cluster, 10);
            set(admin, TOPIC, "segment.ms", "3600000");
            set(admin, TOPIC, "cleanup.policy", "compact");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(offsets(cluster)).containsExactly(8L, 9L));
            set(admin, TOPIC, "cleanup.policy", "delete");

            admin.alterPartitionReassignments(Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(3)))))
                    .all()
                    .get();
            cluster.killBroker(3);
            cluster.startBroker(3);
            await().atMost(SOON)
                    .until(() -> admin.listPartitionReassignments()
                            .reassignments()
                            .get()
                            .isEmpty());
            cluster.killBroker(3);
            cluster.startBroker(3);

            assertThat(offsets(cluster)).containsExactly(8L, 9L);
        }
    }

    @Test
    void producersExpireByTheCheckIntervalAndTheDynamicExpiration() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.builder()
                        .set("producer.id.expiration.check.interval.ms", "50")
                        .start();
                Admin admin = Admin.create(client(cluster))) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                    .all()
                    .get();
            produce(cluster, 1);
            assertThat(producers(admin)).hasSize(1);

            set(admin, new ConfigResource(ConfigResource.Type.BROKER, ""), "producer.id.expiration.ms", "1");

            await().atMost(SOON).until(() -> producers(admin).isEmpty());
        }
    }

    @Test
    void deletesAGroupWhoseTombstonesExceedOneBatch() throws Exception {
        String group = "g".repeat(300);
        int partitions = 50;
        try (OttlaCluster cluster =
                        OttlaCluster.builder().set("message.max.bytes", "10000").start();
                Admin admin = Admin.create(client(cluster))) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), partitions, (short) 1)))
                    .all()
                    .get();
            for (int partition = 0; partition < partitions; partition++) {
                admin.alterConsumerGroupOffsets(
                                group, Map.of(new TopicPartition(ORDERS.topic(), partition), new OffsetAndMetadata(1)))
                        .all()
                        .get();
            }

            admin.deleteConsumerGroups(List.of(group)).all().get();

            assertThat(admin.listConsumerGroupOffsets(group)
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEmpty();
        }
    }

    private static Map<String, Object> client(OttlaCluster cluster) {
        return Map.of("bootstrap.servers", cluster.bootstrapServers(), "reconnect.backoff.max.ms", "100");
    }

    private static void set(Admin admin, ConfigResource resource, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private static List<ProducerState> producers(Admin admin) throws Exception {
        return admin.describeProducers(List.of(ORDERS))
                .partitionResult(ORDERS)
                .get()
                .activeProducers();
    }

    /** Sends records of one key, one to a batch, with timestamps 10 ms apart. */
    private static void produce(OttlaCluster cluster, int count) throws Exception {
        long firstMs = System.currentTimeMillis() - 1_000;
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client(cluster), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), 0, firstMs + 10L * i, "key", "value"))
                        .get();
            }
        }
    }

    private static List<Long> offsets(OttlaCluster cluster) {
        List<Long> offsets = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client(cluster), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            long end = consumer.endOffsets(List.of(ORDERS)).getOrDefault(ORDERS, 0L);
            await().atMost(SOON).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                return consumer.position(ORDERS) >= end;
            });
        }
        return offsets;
    }
}
