package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A follower pauses until it is fenced, which takes the ISR below the minimum. */
@Tag("long")
@Tag("part:broker")
class PausedFollowerIT {
    private static final String TOPIC = "orders";
    private static final int RECORDS = 384;

    @Test
    void aProducerWithoutIdempotenceStoresNoRecordTwice() {
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(3, NodeSettings.named("PausedFollowerIT"))) {
            int leader = cluster.controller();
            int follower = leader % 3 + 1;
            String bootstrap = cluster.node(leader).bootstrap();
            JavaClients.createTopic(
                    bootstrap,
                    new NewTopic(TOPIC, Map.of(0, List.of(leader, follower)))
                            .configs(Map.of("min.insync.replicas", "2")));
            try (Producer<String, String> producer =
                    JavaClients.producer(bootstrap, Map.of("enable.idempotence", false, "acks", "all"))) {
                JavaClients.get(producer.send(record(0)));

                cluster.node(follower).sigstop();
                List<Future<RecordMetadata>> sent = new ArrayList<>();
                for (int number = 1; number < RECORDS; number++) {
                    sent.add(producer.send(record(number)));
                }
                Awaitility.await("the follower is fenced")
                        .atMost(ClusterOfProcesses.WITHIN)
                        .until(() -> !cluster.seenBy(leader).brokers().contains(follower));
                cluster.node(follower).sigcont();

                sent.forEach(JavaClients::get);
            }
            assertThat(JavaClients.readAll(bootstrap, TOPIC))
                    .extracting(ConsumerRecord::key)
                    .doesNotHaveDuplicates()
                    .hasSize(RECORDS);
            cluster.closeAndForget();
        }
    }

    private static ProducerRecord<String, String> record(int number) {
        return new ProducerRecord<>(TOPIC, "key-" + number, "x".repeat(1_000));
    }
}
