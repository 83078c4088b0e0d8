package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two brokers with a listener for themselves and one for outside clients, as in a compose file. */
@Tag("nodes")
@Tag("part:broker")
class ListenersTest {
    @Test
    void everyAnswerNamesTheAddressesOfTheCallersListener() throws Exception {
        OttlaCluster.Builder builder = OttlaCluster.builder()
                .brokers(2)
                .set("listeners", "EXTERNAL://127.0.0.1:0,INTERNAL://127.0.0.1:0")
                .set("advertised.listeners", "INTERNAL://127.0.0.1:0,EXTERNAL://localhost:0")
                .set("listener.security.protocol.map", "INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT");
        try (OttlaCluster cluster = builder.start();
                Admin admin = TwoLogDirs.admin(cluster)) {
            List<String> external = List.of(
                    cluster.bootstrapServers().replace("127.0.0.1", "localhost").split(","));
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 2))).all().get();
            TwoLogDirs.write(cluster, "t", 0, 1, "value");
            admin.alterConsumerGroupOffsets("g", Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();

            List<Node> named = new ArrayList<>(admin.describeCluster().nodes().get());
            named.add(admin.describeConsumerGroups(List.of("g"))
                    .all()
                    .get()
                    .get("g")
                    .coordinator());
            try (var producer = TwoLogDirs.producer(cluster)) {
                named.addAll(List.of(producer.partitionsFor("t").get(0).replicas()));
            }
            assertThat(named).map(node -> node.host() + ":" + node.port()).hasSameElementsAs(external);
        }
    }

    @Test
    @OttlaTest(
            brokers = 2,
            settings = {
                "listeners=INTERNAL://127.0.0.1:0,EXTERNAL://127.0.0.1:0",
                "advertised.listeners=EXTERNAL://127.0.0.1:1,INTERNAL://127.0.0.1:0",
                "listener.security.protocol.map=INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT",
                "inter.broker.listener.name=internal",
                "default.replication.factor=2",
                "min.insync.replicas=2"
            })
    void brokersReplicateThoughTheFirstAdvertisedAddressIsOutOfReach(OttlaCluster cluster) throws Exception {
        TwoLogDirs.write(cluster, "t", 0, 3, "value");

        assertThat(TwoLogDirs.valuesByPartition(cluster, "t", 1).get(0)).hasSize(3);
    }
}
