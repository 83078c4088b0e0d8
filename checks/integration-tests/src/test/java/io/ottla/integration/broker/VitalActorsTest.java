package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import io.ottla.actors.node.vitals.VitalActor;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each actor that a node cannot live without ends once: its node notices, begins anew, and the cluster is whole again. */
@Tag("faults")
@Tag("part:broker")
class VitalActorsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 6;

    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        cluster = OttlaCluster.builder()
                .brokers(3)
                .set("min.insync.replicas", "2")
                .set("offsets.topic.replication.factor", "3")
                .set("transaction.state.log.replication.factor", "3")
                .start();
        admin = Admin.create(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "reconnect.backoff.max.ms", "100"));
        create(TOPIC, PARTITIONS);
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(VitalActor.class)
    void theClusterIsWholeAgainAfterItHasEnded(VitalActor vital) throws Exception {
        awaitWhole();
        try (FarActors actors = new FarActors(cluster)) {
            int broker = await("a broker that has it")
                    .atMost(PATIENCE)
                    .until(() -> brokerWith(actors, vital), OptionalInt::isPresent)
                    .getAsInt();
            ActorRef node = actors.find(broker, VitalActor.BROKER.path()).orElseThrow();

            actors.end(actors.find(broker, vital.path()).orElseThrow());

            await("the node to begin anew")
                    .atMost(PATIENCE)
                    .until(() -> actors.find(broker, VitalActor.BROKER.path())
                            .filter(next -> !next.equals(node))
                            .isPresent());
        }
        awaitWhole();
        writeEverywhere();
        create("after-" + vital.name(), 1);
    }

    /** Most are on every node; the controller is on one. */
    private static OptionalInt brokerWith(FarActors actors, VitalActor vital) {
        return IntStream.rangeClosed(1, cluster.size())
                .filter(broker -> actors.find(broker, vital.path()).isPresent())
                .findFirst();
    }

    /** Every broker is there, and in sync with every other. */
    private static void awaitWhole() {
        await("a whole cluster").atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(Node::id)
                    .containsExactlyInAnyOrder(1, 2, 3);
            assertThat(partitions()).hasSize(PARTITIONS).allSatisfy(partition -> {
                assertThat(partition.leader()).isNotNull();
                assertThat(partition.isr()).hasSize(3);
            });
        });
    }

    private static List<TopicPartitionInfo> partitions() throws Exception {
        return admin.describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .get(TOPIC)
                .partitions();
    }

    private static void writeEverywhere() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "acks", "all");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> sent = IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> producer.send(new ProducerRecord<>(TOPIC, partition, "key", "value")))
                    .toList();
            for (Future<RecordMetadata> one : sent) {
                one.get();
            }
        }
    }

    private static void create(String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 3)))
                .all()
                .get();
    }
}
