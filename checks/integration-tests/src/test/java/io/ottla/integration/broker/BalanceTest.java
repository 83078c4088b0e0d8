package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The balancer's throttle, its pins and cordoned directories, as Kafka's admin client sees them. */
@Tag("system")
@Tag("part:cluster")
class BalanceTest {
    private static final String RATE = "ottla.balance.bytes.per.second";
    private static final ConfigResource BALANCER = new ConfigResource(ConfigResource.Type.TOPIC, "/balance");
    private static final String VALUE = "x".repeat(10_000);

    @TempDir
    Path folder;

    @Test
    void theThrottleHoldsAMoveBackAndCancellingKeepsTheOriginalReplicas() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.builder()
                        .set("ottla.balance.mode", "plan")
                        .set("ottla.balance.disk.high.percent", "100")
                        .set("ottla.balance.disk.low.percent", "100")
                        .set("ottla.balance.settle.ms", "0")
                        .set(RATE, "1")
                        .start();
                Admin admin = TwoLogDirs.admin(cluster)) {
            TwoLogDirs.createTopic(cluster, "free", 4);
            admin.createTopics(List.of(new NewTopic("placed", Map.of(0, List.of(1)))))
                    .all()
                    .get();
            for (int partition = 0; partition < 4; partition++) {
                TwoLogDirs.write(cluster, "free", partition, 300, VALUE);
            }
            cluster.addBroker();

            alter(admin, BALANCER, "execute", "");
            await().atMost(TwoLogDirs.PATIENCE).until(() -> bytesOn(admin, 2) > 0);
            await().during(Duration.ofSeconds(2))
                    .until(() -> bytesOn(admin, 2) < 3_000_000 && moving(admin).size() == 2);
            assertThat(metrics(cluster))
                    .contains("ottla_balance_moves{state=\"running\"} 2", "ottla_balance_unmet{goal=\"disk\"} 0");
            alter(admin, BALANCER, "cancel", "");
            await().until(() -> moving(admin).isEmpty() && bytesOn(admin, 2) == 0);
            assertThat(holders(admin, "free")).containsOnly(1);

            TwoLogDirs.set(cluster, RATE, "50000000");
            alter(admin, BALANCER, "execute", "");
            await().atMost(TwoLogDirs.PATIENCE)
                    .until(() -> bytesOn(admin, 2) > 6_000_000 && moving(admin).isEmpty());
            assertThat(holders(admin, "free")).containsExactlyInAnyOrder(1, 1, 2, 2);
            assertThat(holders(admin, "placed")).containsExactly(1);
            assertThat(TwoLogDirs.valuesByPartition(cluster, "free", 4).values())
                    .allMatch(values -> values.equals(Collections.nCopies(300, VALUE)));
        }
    }

    @Test
    void aMoveEndsAlthoughItsPartitionGrowsFasterThanTheThrottle() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.builder().set(RATE, "200000").start();
                Admin admin = TwoLogDirs.admin(cluster);
                KafkaProducer<String, String> producer = TwoLogDirs.producer(cluster)) {
            TwoLogDirs.createTopic(cluster, "busy", 1);
            TwoLogDirs.write(cluster, "busy", 0, 120, VALUE);
            cluster.addBroker();

            TwoLogDirs.set(cluster, "ottla.decommission.brokers", "1");

            // The poll is the load: about 1 MB a second.
            await().atMost(TwoLogDirs.PATIENCE)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> {
                        IntStream.range(0, 10).forEach(record -> producer.send(new ProducerRecord<>("busy", VALUE)));
                        return holders(admin, "busy").equals(List.of(2));
                    });
        }
    }

    @Test
    void cordonedDirectoriesGetNoReplicas() throws Exception {
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (OttlaCluster cluster = TwoLogDirs.start(first, second);
                Admin admin = TwoLogDirs.admin(cluster)) {
            assertThatThrownBy(() -> alter(admin, broker, "cordoned.log.dirs", "/elsewhere"))
                    .hasMessageContaining("none of the log directories");

            alter(admin, broker, "cordoned.log.dirs", first.toString());
            TwoLogDirs.createTopic(cluster, "orders", 4);
            await().until(() -> TwoLogDirs.replicas(cluster, second).keySet().containsAll(TwoLogDirs.all("orders", 4)));
            assertThat(TwoLogDirs.describe(cluster).get(first.toString()).isCordoned())
                    .isTrue();
            assertThatThrownBy(() -> TwoLogDirs.moveOne(admin, "orders", first))
                    .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);

            alter(admin, broker, "cordoned.log.dirs", "*");
            assertThatThrownBy(() -> TwoLogDirs.createTopic(cluster, "more", 1))
                    .hasCauseInstanceOf(InvalidReplicationFactorException.class)
                    .hasMessageContaining("cordoned");
        }
    }

    private static void alter(Admin admin, ConfigResource resource, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private static Set<TopicPartition> moving(Admin admin) throws Exception {
        return admin.listPartitionReassignments().reassignments().get().keySet();
    }

    private static List<Integer> holders(Admin admin, String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
                .flatMap(partition -> partition.replicas().stream().map(Node::id))
                .toList();
    }

    private static long bytesOn(Admin admin, int broker) throws Exception {
        return admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).values().stream()
                .flatMap(directory -> directory.replicaInfos().values().stream())
                .mapToLong(ReplicaInfo::size)
                .sum();
    }

    private static String metrics(OttlaCluster cluster) throws IOException {
        try (InputStream body =
                URI.create(cluster.httpUrl(1) + "/metrics").toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
