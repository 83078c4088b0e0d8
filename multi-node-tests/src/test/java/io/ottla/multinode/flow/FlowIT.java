package io.ottla.multinode.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import io.ottla.multinode.workload.CommittedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Flows in real processes: in a node, and between Apache Kafka and Ottla with MirrorMaker and {@code kill -9}. */
@Tag("system")
@Tag("part:mirror")
class FlowIT {
    private static final String COPY = "apache.orders";

    @RegisterExtension
    static final NodeExtension HERE = NodeExtension.shared();

    @RegisterExtension
    final Peers peers = new Peers();

    private int written;

    @Test
    void aNodeRunsTheFlowsOfItsFile() throws IOException {
        JavaClients.createTopic(HERE.bootstrap(), "orders", 1, Map.of());
        try (Producer<String, String> producer = JavaClients.producer(HERE.bootstrap(), Map.of())) {
            write(producer);
        }
        try (OttlaProcess target = OttlaProcess.start(NodeSettings.named("flow-target"))) {
            JavaClients.createTopic(target.bootstrap(), "east.orders", 1, Map.of());
            Path file = MirrorMaker.file(peers.folder("part"), "east", HERE.bootstrap(), target.bootstrap());
            try (OttlaProcess node = OttlaProcess.start(NodeSettings.named("flow-node")
                    .with("ottla.mirror.config", file.toAbsolutePath().toString()))) {
                CommittedReader copy = CommittedReader.start(target.bootstrap(), "east.orders", record -> {});
                copy.awaitTotal(written);
                assertThat(copy.finish(JavaClients.ends(target.bootstrap(), "east.orders")))
                        .hasSize(written);
                try (var status = URI.create("http://" + node.addresses().http() + "/mirror/status")
                        .toURL()
                        .openStream()) {
                    assertThat(new String(status.readAllBytes(), StandardCharsets.UTF_8))
                            .contains("east->here");
                }
                URI metrics = URI.create("http://" + node.addresses().http() + "/metrics");
                Awaitility.await("the flow's metrics in the node's").untilAsserted(() -> {
                    try (var page = metrics.toURL().openStream()) {
                        assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                                .contains("ottla_mirror_records_total{source=\"east\"", "ottla_mirror_lag_records{");
                    }
                });
            }
        }
    }

    @Test
    @Tag("long")
    void copiesEachRecordOnceAndInOrder() {
        String from = ApacheKafka.start(peers, "apache-kafka");
        JavaClients.createTopic(from, "orders", 1, Map.of());
        JavaClients.createTopic(HERE.bootstrap(), COPY, 1, Map.of());
        CommittedReader copy = CommittedReader.start(HERE.bootstrap(), COPY, record -> {});
        PeerProcess mirrorMaker = MirrorMaker.start(peers, "apache", from, HERE.bootstrap());
        try (Producer<String, String> producer = JavaClients.producer(from, Map.of());
                Admin here = JavaClients.admin(HERE.bootstrap())) {
            write(producer);
            copy.awaitTotal(written);

            Path dir = peers.folder("flow");
            PeerProcess flow = peers.startOttla(
                    dir,
                    "mirror",
                    "run",
                    MirrorMaker.file(dir, "apache", from, HERE.bootstrap()).toString());
            Awaitility.await("the flow's first transaction")
                    .atMost(Duration.ofSeconds(60))
                    .pollInSameThread()
                    .until(() -> {
                        write(producer);
                        return !JavaClients.get(here.listConsumerGroupOffsets("apache-mm2-ottla")
                                        .partitionsToOffsetAndMetadata())
                                .isEmpty();
                    });
            mirrorMaker.kill9();
            write(producer);
            flow.kill9();
            write(producer);
            flow.restart();
            copy.awaitTotal(written);

            flow.terminate();
            write(producer);
            mirrorMaker.restart();
            copy.awaitTotal(written);
        }
        assertThat(copy.finish(JavaClients.ends(HERE.bootstrap(), COPY)))
                .extracting(ConsumerRecord::value)
                .isEqualTo(IntStream.range(0, written).mapToObj(String::valueOf).toList());
    }

    private void write(Producer<String, String> producer) {
        for (int i = 0; i < 200; i++) {
            String value = String.valueOf(written++);
            var unused = producer.send(new ProducerRecord<>("orders", value, value));
        }
        producer.flush();
    }
}
