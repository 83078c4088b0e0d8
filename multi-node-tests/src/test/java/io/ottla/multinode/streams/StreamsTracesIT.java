package io.ottla.multinode.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A word count runs on Ottla's library under OpenTelemetry's Java agent, which prints its spans. */
@Tag("long")
@Tag("part:streams")
class StreamsTracesIT {
    private static final String HEADER = "traceparent";
    private static final String SENDER_SPAN = "00f067aa0ba902b7";
    private static final Map<String, String> TRACE_OF_WORD = Map.of("one", "1".repeat(32), "two", "2".repeat(32));

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.shared();

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void resultsBelongToTheTracesOfTheirInputs() {
        List.of("lines", "counts").forEach(topic -> JavaClients.createTopic(NODE.bootstrap(), topic, 1, Map.of()));
        try (var producer = JavaClients.producer(NODE.bootstrap(), Map.of())) {
            TRACE_OF_WORD.forEach((word, trace) -> {
                ProducerRecord<String, String> line = new ProducerRecord<>("lines", word);
                line.headers().add(HEADER, ("00-" + trace + "-" + SENDER_SPAN + "-01").getBytes(UTF_8));
                producer.send(line);
            });
        }
        Path dir = peers.folder("traced");
        PeerProcess application = peers.startOnOttlaStreams(
                dir,
                List.of(
                        "-javaagent:" + Build.peerJars("opentelemetry").resolve("opentelemetry-javaagent-2.21.0.jar"),
                        "-Dotel.traces.exporter=console",
                        "-Dotel.metrics.exporter=none",
                        "-Dotel.logs.exporter=none"),
                "WordCount.java",
                NODE.bootstrap(),
                dir.resolve("state").toString(),
                "lines",
                "counts",
                "replication.factor=1",
                "topic.min.insync.replicas=1");

        List<ConsumerRecord<String, String>> counts = await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> JavaClients.readAll(NODE.bootstrap(), "counts"), found -> found.size() == 2);

        assertThat(counts)
                .allSatisfy(count -> assertThat(
                                new String(count.headers().lastHeader(HEADER).value(), UTF_8))
                        .contains(TRACE_OF_WORD.get(count.key()))
                        .doesNotContain(SENDER_SPAN));
        assertThat(application.log().lines().filter(line -> line.contains("'lines process'")))
                .hasSize(2);
    }
}
