package io.ottla.multinode.flow;

import static io.ottla.multinode.flow.ClusterPair.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import io.ottla.multinode.kafka.OldKafka;
import io.ottla.multinode.workload.Workload;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Flows from and to Apache Kafka, in its current and its oldest supported release. */
@Tag("long")
@Tag("part:mirror")
class FlowWithKafkaIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private final OttlaProcess ottla = OttlaProcess.start(NodeSettings.named("flow-with-kafka"));

    @AfterEach
    void stopNode() {
        ottla.close();
    }

    @Test
    void copiesExactlyOnceToKafka() {
        copyThroughAKillOfTheFlow(new ClusterPair(ottla.bootstrap(), ApacheKafka.start(peers, "kafka")));
    }

    @Test
    void copiesExactlyOnceFromKafka21() {
        copyThroughAKillOfTheFlow(new ClusterPair(OldKafka.start(peers, "2.1.1").bootstrap(), ottla.bootstrap()));
    }

    @Test
    void copiesATopicInFormatV1WithItsGroup() {
        OldKafka old = OldKafka.start(peers, "2.1.1");
        old.createV1Topic(TOPIC);
        ClusterPair pair = new ClusterPair(old.bootstrap(), ottla.bootstrap());
        pair.startFlow(peers);
        pair.awaitExactCopy();

        long fifth = JavaClients.readAll(pair.target(), ClusterPair.COPY).get(4).offset();
        try (Admin source = JavaClients.admin(pair.source());
                Admin target = JavaClients.admin(pair.target())) {
            var position = Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(4));
            JavaClients.get(
                    source.alterConsumerGroupOffsets("readers", position).all());
            Awaitility.await().untilAsserted(() -> {
                Map<TopicPartition, OffsetAndMetadata> translated = JavaClients.get(
                        target.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata());
                assertThat(translated).containsValue(new OffsetAndMetadata(fifth));
            });
        }
    }

    @Test
    void copiesAtLeastOnceToKafka21AndSaysSo() {
        ClusterPair pair = new ClusterPair(
                ottla.bootstrap(), OldKafka.start(peers, "2.1.1").bootstrap());
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        JavaClients.produce(pair.source(), TOPIC, 0, 100);
        PeerProcess flow = pair.startFlow(peers);
        pair.awaitExactCopy();
        assertThat(flow.log()).containsOnlyOnce("at least once: upgrade it to Kafka 2.5");
    }

    @Test
    void namesTheWayOutIfKafkaCannotCreateItsTransactionLog() {
        String kafka = ApacheKafka.start(peers, "kafka", settings -> {
            Map<String, String> defaults = new HashMap<>(settings);
            defaults.remove("transaction.state.log.replication.factor");
            return defaults;
        });
        PeerProcess flow = new ClusterPair(ottla.bootstrap(), kafka)
                .startFlow(peers, "here.producer.max.block.ms=2000", "ottla.stall.ms=10000");
        Awaitility.await()
                .untilAsserted(() -> assertThat(flow.log())
                        .containsPattern("is stalled since .*here.exactly.once.source.support=disabled"));
    }

    private void copyThroughAKillOfTheFlow(ClusterPair pair) {
        try (Workload workload = Workload.single(pair.source(), TOPIC, 3)) {
            PeerProcess flow = pair.startFlow(peers);
            pair.awaitProgress();
            flow.kill9();
            workload.awaitProgress(500);
            flow.restart();
            workload.finish();
            pair.awaitExactCopy();
            assertThat(flow.log()).doesNotContain("at least once");
        }
    }
}
