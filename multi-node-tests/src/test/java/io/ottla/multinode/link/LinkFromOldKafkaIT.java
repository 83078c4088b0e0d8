package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.OldKafka;
import io.ottla.multinode.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links from Kafka 2.1, which has no topic ids, and from 2.8, which has them but fetches by name. */
@Tag("long")
@Tag("part:mirror")
class LinkFromOldKafkaIT {
    private static final String OLDEST = "2.1.1";
    private static final String TOPIC = "orders";

    @RegisterExtension
    final Peers peers = new Peers();

    private final OttlaProcess here = OttlaProcess.start(NodeSettings.named("link-from-old"));

    @AfterEach
    void stopNode() {
        here.close();
    }

    /** After the restart, the link compares its last epoch with the source's. */
    @ParameterizedTest
    @ValueSource(strings = {OLDEST, "2.8.2"})
    void copiesTransactionsAndGroupsThroughAKillAndAPromote(String version) {
        String source = OldKafka.start(peers, version).bootstrap();
        try (Workload workload = Workload.single(source, TOPIC, 3)) {
            Operator operator = link(source);
            Awaitility.await("copied records")
                    .until(() -> JavaClients.ends(here.bootstrap(), TOPIC).values().stream()
                            .anyMatch(end -> end > 0));
            here.kill9();
            here.restart();
            operator.finish(workload, Optional.empty());
        }
    }

    @Test
    void aFailoverAbortsTheOpenTransactionAndKeepsTheGroup() {
        OldKafka source = OldKafka.start(peers, OLDEST);
        JavaClients.createTopic(source.bootstrap(), TOPIC, 1, Map.of());
        JavaClients.produce(source.bootstrap(), TOPIC, 0, 2);
        Operator operator = link(source.bootstrap());
        var position = Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(1));
        var producer = JavaClients.producer(
                source.bootstrap(), Map.of("transactional.id", "open", "transaction.timeout.ms", 600_000));
        try (Admin old = JavaClients.admin(source.bootstrap());
                Admin mirror = JavaClients.admin(here.bootstrap())) {
            producer.initTransactions();
            producer.beginTransaction();
            JavaClients.get(producer.send(new ProducerRecord<>(TOPIC, "never committed")));
            JavaClients.get(old.alterConsumerGroupOffsets("readers", position).all());
            Awaitility.await("the group's offset")
                    .until(() -> position.equals(JavaClients.get(
                            mirror.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata())));
            operator.awaitCaughtUp();
            source.broker().kill9();
        } finally {
            producer.close(Duration.ZERO);
        }

        assertThat(operator.command("failover", "--all").output()).contains("aborted");
        JavaClients.produce(here.bootstrap(), TOPIC, 0, 1);
        assertThat(JavaClients.readAll(here.bootstrap(), TOPIC))
                .extracting(ConsumerRecord::offset)
                .containsExactly(0L, 1L, 4L);
    }

    @Test
    void formatV1StopsItsTopicWhileSettingsAndPartitionsOfAnotherFollow() {
        OldKafka source = OldKafka.start(peers, OLDEST);
        source.createV1Topic("orders-v1");
        JavaClients.createTopic(
                source.bootstrap(),
                TOPIC,
                1,
                Map.of("retention.ms", "3600000", "segment.ms", "7200000", "message.downconversion.enable", "false"));
        link(source.bootstrap()).awaitStatus("FAILED", "record format v1", "copy this topic with a flow");

        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        try (Admin old = JavaClients.admin(source.bootstrap());
                Admin mirror = JavaClients.admin(here.bootstrap())) {
            JavaClients.get(old.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                    .all());
            JavaClients.produce(source.bootstrap(), TOPIC, 1, 5);
            Awaitility.await().untilAsserted(() -> {
                List<String> settings = JavaClients.get(
                                mirror.describeConfigs(List.of(topic)).all())
                        .values()
                        .stream()
                        .flatMap(config -> config.entries().stream())
                        .map(entry -> entry.name() + "=" + entry.value())
                        .toList();
                assertThat(settings).contains("retention.ms=3600000", "segment.ms=7200000");
                assertThat(JavaClients.readAll(here.bootstrap(), TOPIC)).hasSize(5);
            });
        }
        assertThat(JavaClients.readAll(here.bootstrap(), "orders-v1")).isEmpty();
    }

    private Operator link(String source) {
        return Operator.link(here, TOPIC, source, "--set", "sync.interval.ms=500");
    }
}
