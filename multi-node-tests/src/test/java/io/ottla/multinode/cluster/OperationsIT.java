package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeAddresses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of docs/operations.md. */
@Tag("system")
@Tag("part:cluster")
class OperationsIT {
    @Test
    void aNodeThatWaitsForItsClusterIsLiveAndStopsWithExitCodeZero() {
        List<String> ports = FreePorts.addresses(4);
        NodeSettings lonely = NodeSettings.named("waiting")
                .at(new Place(new NodeAddresses(ports.get(0), ports.get(1)), List.of()))
                .inCluster(List.of("--akka", ports.get(2), "--join", ports.get(3)));
        try (OttlaProcess node = OttlaProcess.launch(lonely)) {
            node.awaitHealth("live", 200);
            assertThat(node.health("ready")).isEqualTo(503);
            assertThat(node.terminate()).isZero();

            node.relaunch();
            node.awaitHealth("live", 200);
            try (OttlaProcess other =
                    OttlaProcess.start(NodeSettings.named("awaited").inCluster(List.of("--akka", ports.get(3))))) {
                node.awaitHealth("ready", 200);
                other.closeAndForget();
            }
            node.closeAndForget();
        }
    }

    @Test
    void aDrainingNodeServesButIsNotReady(@TempDir Path logs) throws IOException {
        NodeSettings settings = NodeSettings.named("draining")
                .with("ottla.shutdown.drain.ms", "600000")
                .with("ottla.log.format", "json")
                .with("ottla.log.dir", logs.toString());
        try (OttlaProcess node = OttlaProcess.start(settings)) {
            assertThat(node.health("ready")).isEqualTo(200);
            ProcessHandle.of(node.pid()).orElseThrow().destroy();

            node.awaitHealth("ready", 503);
            JavaClients.produce(node.bootstrap(), "late", 0, 1);
            assertThat(Files.readAllLines(logs.resolve("ottla.log")))
                    .map(line -> new ObjectMapper()
                            .readTree(line)
                            .get("formattedMessage")
                            .asText())
                    .contains("draining for 600000 ms before the shutdown");
            node.closeAndForget();
        }
    }

    @Test
    void aCodecThatCannotLoadIsTheNodesFault() {
        try (OttlaProcess node = OttlaProcess.start(
                NodeSettings.named("no-codec").withEnvironment("OTTLA_OPTS", "-Djava.io.tmpdir=/dev/null/tmp"))) {
            for (String codec : List.of("snappy", "zstd")) {
                try (var producer = JavaClients.producer(node.bootstrap(), Map.of("compression.type", codec))) {
                    assertThatThrownBy(() -> JavaClients.get(producer.send(new ProducerRecord<>("t", "value"))))
                            .hasStackTraceContaining("UnsupportedCompressionTypeException")
                            .hasStackTraceContaining("java.io.tmpdir");
                }
                await().until(() -> node.log().contains("refuses " + codec));
            }
            node.closeAndForget();
        }
    }
}
