package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A topic of the second cluster of {@link UnequalNodes}, and its copy. Whenever the cluster is whole, the status must be healthy. */
public abstract sealed class CopyLoad implements Load {
    private final ClusterOfProcesses cluster;
    private final Producer<String, String> producer;
    private final Pipeline pipeline;

    private CopyLoad(ClusterOfProcesses cluster, String east, String topic, Workload.Traffic traffic, String copy) {
        this.cluster = cluster;
        JavaClients.createTopic(east, topic, 1, Map.of());
        Producer<String, String> own = JavaClients.producer(east, Map.of());
        producer = own;
        pipeline = new Pipeline(
                number -> JavaClients.get(own.send(new ProducerRecord<>(topic, String.valueOf(number)))),
                traffic,
                copy,
                1);
    }

    /** A link copies the topic. */
    public static final class OfLink extends CopyLoad {
        private static final String LINKS = "/kafka/v3/clusters/-/links";

        private final String topic;
        private final String bootstrap;
        private final String east;

        /** Creates the topic and the link, which has the topic's name. */
        public OfLink(ClusterOfProcesses cluster, UnequalNodes nodes, String topic, Workload.Traffic traffic) {
            super(cluster, nodes.east(), topic, traffic, topic);
            this.topic = topic;
            this.bootstrap = traffic.bootstrap();
            this.east = nodes.east();
            List<Map<String, String>> settings = List.of(
                    Map.of("name", "bootstrap.servers", "value", nodes.east()),
                    Map.of("name", "topics", "value", topic));
            api(2).expect(201, "POST", LINKS + "?link_name=" + topic, Map.of("configs", settings));
        }

        @Override
        public void beforeFault() {
            Pipeline.soon(() -> {
                JsonNode mirror =
                        api(2).get(LINKS + "/" + topic + "/mirrors/" + topic).body();
                assertThat(mirror.path("state").asText()).as("%s", mirror).isEqualTo("MIRRORING");
                assertNotStalled(mirror);
            });
        }

        @Override
        public void finish() {
            awaitCopy();
            assertThat(JavaClients.readAll(bootstrap, topic))
                    .as("the link keeps the offsets")
                    .allMatch(record -> record.value().equals(String.valueOf(record.offset())));
        }

        @Override
        public void goOnAfterRestore() {
            JsonNode mirror =
                    api(2).get(LINKS + "/" + topic + "/mirrors/" + topic).body();
            assertThat(mirror.path("state").asText()).as("%s", mirror).isEqualTo("PAUSED");
            JavaClients.produce(east, topic, 0, 10);
            Ottla.through(super.cluster.node(2), "mirror", "link", "resume", topic, "--all")
                    .output();
            Pipeline.soon(() -> assertThat(records(bootstrap)).isEqualTo(records(east)));
        }

        private List<String> records(String cluster) {
            return JavaClients.readAll(cluster, topic).stream()
                    .map(one -> one.offset() + " " + one.value())
                    .toList();
        }

        @Override
        public void remove() {
            api(2).expect(204, "DELETE", LINKS + "/" + topic + "?force=true", Map.of());
        }
    }

    /** The nodes' flow copies the topic, whose name must begin with {@code flow-}. */
    public static final class OfFlow extends CopyLoad {
        private final String east;
        private final String topic;

        /** Creates the topic. */
        public OfFlow(ClusterOfProcesses cluster, UnequalNodes nodes, String topic, Workload.Traffic traffic) {
            super(cluster, nodes.east(), topic, traffic, "east." + topic);
            this.east = nodes.east();
            this.topic = topic;
        }

        @Override
        public void beforeFault() {
            Pipeline.soon(() -> List.of(2, 3)
                    .forEach(node ->
                            assertNotStalled(api(node).get("/mirror/flows").body())));
        }

        @Override
        public void finish() {
            awaitCopy();
            try (Admin admin = JavaClients.admin(east)) {
                JavaClients.get(admin.deleteTopics(List.of(topic)).all());
            }
        }
    }

    final ConnectClient api(int node) {
        return new ConnectClient(cluster.node(node).addresses().http());
    }

    private static void assertNotStalled(JsonNode status) {
        assertThat(status.findValues("stalled")).as("%s", status).isNotEmpty().allMatch(JsonNode::isNull);
    }

    /** Ends the writing, and waits until the copy has each record once and in order. */
    final void awaitCopy() {
        List<String> written =
                IntStream.range(0, pipeline.finish()).mapToObj(String::valueOf).toList();
        Pipeline.soon(() -> assertThat(pipeline.values()).as("the copy").isEqualTo(written));
    }

    @Override
    public final Map<Client, Long> progress() {
        return pipeline.progress();
    }

    @Override
    public final void close() {
        pipeline.close();
        producer.close();
    }
}
