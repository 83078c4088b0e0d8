package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.coordinators.group.format.GroupRecordCodec;
import io.ottla.coordinators.group.state.CommittedOffset;
import io.ottla.coordinators.group.state.GroupRecord;
import io.ottla.integration.SmallClusters;
import io.ottla.integration.rest.RestClient;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Offsets that were committed a month ago, in logs that their coordinator's node leads and in others. */
@Tag("system")
@Tag("part:broker")
class OlderOffsetsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String TOPIC = "orders";

    @Test
    void stayUnwatchedWhileTheLogHasTheirRecordUnlessTheRetentionIsSet() throws Exception {
        try (OttlaCluster cluster = SmallClusters.builder()
                        .brokers(2)
                        .set("offsets.topic.num.partitions", "1")
                        .set("offsets.retention.check.interval.ms", "200")
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(
                            new NewTopic(TOPIC, Map.of(0, List.of(1), 1, List.of(2), 2, List.of(1), 3, List.of(2)))))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("recent", Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            commitAMonthAgo(cluster, List.of(0L, 0L, 1L, 1L));
            restart(cluster, Map.of());
            assertThat(partitionsWithOffsets(admin)).containsExactlyInAnyOrder(0, 1, 2, 3);

            for (int partition = 0; partition < 4; partition++) {
                admin.deleteRecords(Map.of(new TopicPartition(TOPIC, partition), RecordsToDelete.beforeOffset(1)))
                        .all()
                        .get();
            }

            await().atMost(PATIENCE).until(() -> partitionsWithOffsets(admin), Set.of(2, 3)::equals);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(metrics(cluster, 1) + metrics(cluster, 2))
                            .contains("kafka_consumergroup_lag{consumergroup=\"recent\"")
                            .doesNotContain("kafka_consumergroup_lag{consumergroup=\"away\""));

            restart(cluster, Map.of("offsets.retention.minutes", "10080"));

            await().atMost(PATIENCE).until(() -> partitionsWithOffsets(admin), Set::isEmpty);
        }
    }

    /** Gives each partition one record. A coordinator reads the offsets when it loads. */
    private static void commitAMonthAgo(OttlaCluster cluster, List<Long> offsets) throws Exception {
        long thenMs = System.currentTimeMillis() - Duration.ofDays(30).toMillis();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", "__admin_client"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int partition = 0; partition < offsets.size(); partition++) {
                GroupRecord commit = new GroupRecord.OffsetCommitted(
                        "away",
                        new TopicPartition(TOPIC, partition),
                        new CommittedOffset(
                                offsets.get(partition), -1, "", thenMs, CommittedOffset.NEVER, Uuid.ZERO_UUID));
                producer.send(new ProducerRecord<>(TOPIC, partition, null, new byte[1]))
                        .get();
                producer.send(new ProducerRecord<>(
                                "__consumer_offsets", GroupRecordCodec.key(commit), GroupRecordCodec.value(commit)))
                        .get();
            }
        }
    }

    private static void restart(OttlaCluster cluster, Map<String, String> changes) {
        for (int node = 2; node >= 1; node--) {
            cluster.stopBroker(node);
            cluster.reconfigure(node, changes);
            cluster.startBroker(node);
        }
    }

    private static Set<Integer> partitionsWithOffsets(Admin admin) throws Exception {
        return admin.listConsumerGroupOffsets("away").partitionsToOffsetAndMetadata().get().keySet().stream()
                .map(TopicPartition::partition)
                .collect(Collectors.toSet());
    }

    private static String metrics(OttlaCluster cluster, int node) {
        return new RestClient(cluster.httpUrl(node)).get("/metrics").raw().body();
    }
}
