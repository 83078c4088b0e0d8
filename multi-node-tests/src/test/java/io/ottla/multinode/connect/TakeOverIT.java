package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An exactly-once source moves from Kafka's worker to Ottla and back. */
@Tag("long")
@Tag("part:connect")
class TakeOverIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void copiesEachLineOnceThroughTakeOverCrashAndReturn() throws IOException {
        OttlaProcess node = NODE.process();
        NodeSettings original = node.settings();
        Plugins.installFileConnectors(Plugins.of(node));
        FileCopy copy = FileCopy.create(node.bootstrap(), "lines", peers.folder("take-over"));
        ConnectWorker kafka = ConnectWorker.start(peers, node.bootstrap(), "kafka-worker", 1, 60_000);
        await().until(
                        () -> kafka.put("/connectors/lines/config", copy.source("exactly.once.support=required")),
                        answer -> answer.status() / 100 == 2);
        appendAndCompare(copy, "kafka");

        node.restartWith(
                original.with("ottla.connect.config", kafka.file().toString()).with("ottla.connect.stall.ms", "5000"));
        appendThroughKafka(kafka, copy, "waiting");
        assertThat(Workers.of(node))
                .as("Ottla's workers while Kafka's worker runs")
                .isEmpty();
        ConnectClient api = new ConnectClient(node.addresses().http());
        api.awaitStall("lines", "Kafka Connect workers of group connect are running");
        kafka.process().terminate();
        appendAndCompare(copy, "ottla");

        append(copy, "in-flight");
        Workers.kill9(node);
        appendAndCompare(copy, "restarted");
        api.awaitHealthy("lines");

        node.restartWith(original);
        kafka.process().restart();
        appendThroughKafka(kafka, copy, "returned");
    }

    private static void append(FileCopy copy, String phase) throws IOException {
        copy.append(IntStream.range(0, 200).mapToObj(line -> phase + "-" + line).toArray(String[]::new));
    }

    private static void appendAndCompare(FileCopy copy, String phase) throws IOException {
        append(copy, phase);
        copy.awaitTopic(Files.readAllLines(copy.file()).toArray(String[]::new));
    }

    /** Kafka's worker does not restart a task that has failed during a restart of the broker. */
    private static void appendThroughKafka(ConnectClient kafka, FileCopy copy, String phase) throws IOException {
        append(copy, phase);
        await().untilAsserted(() -> {
            if (kafka.task("lines").path("state").asText().equals("FAILED")) {
                kafka.call("POST", "/connectors/lines/tasks/0/restart", Map.of());
            }
            assertThat(copy.values()).isEqualTo(Files.readAllLines(copy.file()));
        });
    }
}
