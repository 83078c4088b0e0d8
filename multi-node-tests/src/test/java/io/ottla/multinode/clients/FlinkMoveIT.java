package io.ottla.multinode.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The steps of docs/flink-and-spark.md that take a job from Apache Kafka to its mirrors. */
@Tag("system")
@Tag("part:mirror")
class FlinkMoveIT {
    private static final String NAMING = "INCREMENTING";
    private static final String WITHOUT_THE_SINKS_STATE = "execution.state-recovery.ignore-unclaimed-state=true";

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void aSavepointFromKafkaContinuesExactlyOnceUnderANewUidOfTheSink() throws IOException {
        String kafka = ApacheKafka.startNode(peers, "kafka").bootstrap();
        createLinkedTopics(kafka, "moved");
        FlinkJob job = FlinkJob.start(peers, kafka, "moved", NAMING, "sink", "execution.checkpointing.interval=10min");
        // Without checkpoints, the savepoint holds the commit of these records.
        job.feed(0, 5_000);
        await().atMost(FlinkJob.WITHIN)
                .until(() -> JavaClients.ends(job.bootstrap(), "moved-out").values().stream()
                        .anyMatch(end -> end > 0));
        Path savepoint = job.stopWithSavepoint();
        job.feed(5_000, 6_000);
        link("promote", "moved", "--all");

        FlinkJob unchanged = FlinkJob.start(
                peers,
                NODE.bootstrap(),
                "moved",
                NAMING,
                "sink",
                FlinkJob.from(savepoint),
                "restart-strategy.type=none");
        unchanged.awaitEnd();
        assertThat(unchanged.process().log()).contains("InvalidPidMappingException");

        FlinkJob moved = FlinkJob.start(
                peers, NODE.bootstrap(), "moved", NAMING, "sink-2", FlinkJob.from(savepoint), WITHOUT_THE_SINKS_STATE);
        moved.feed(6_000, 10_000);
        moved.awaitOutput(10_000);
    }

    @Test
    void aCheckpointFromBeforeTheLinksLagLosesNoOutputInAFailover() {
        ApacheKafka.Node kafka = ApacheKafka.startNode(peers, "kafka");
        createLinkedTopics(kafka.bootstrap(), "failed");
        FlinkJob job = FlinkJob.start(peers, kafka.bootstrap(), "failed", NAMING, "sink");
        FlinkJob mirror = new FlinkJob(NODE.bootstrap(), "failed", job.dir(), job.process());
        job.feed(0, 5_000);
        job.awaitOutput(5_000);
        Path early = job.lastCheckpoint().orElseThrow();
        job.feed(5_000, 6_000);
        mirror.awaitOutput(6_000);

        // The mirror of the output lags: it lacks results whose input has been copied.
        link("pause", "failed", "--topic", "failed-out");
        job.feed(6_000, 7_000);
        job.awaitOutput(7_000);
        await().until(() -> JavaClients.readAll(NODE.bootstrap(), "failed-in").size() == 7_000);
        kafka.process().kill9();
        job.process().kill9();
        link("failover", "failed", "--all");

        FlinkJob restored = FlinkJob.start(
                peers, NODE.bootstrap(), "failed", NAMING, "sink-2", FlinkJob.from(early), WITHOUT_THE_SINKS_STATE);
        restored.feed(7_000, 10_000);
        await().atMost(FlinkJob.WITHIN)
                .until(() -> Set.copyOf(restored.output()).size() >= 10_000);
        assertThat(Set.copyOf(restored.output())).isEqualTo(Set.copyOf(FlinkJob.values(10_000)));
        assertThat(restored.output())
                .as("only the records after the checkpoint repeat")
                .hasSize(11_000);
    }

    private static void createLinkedTopics(String kafka, String name) {
        FlinkJob.createTopics(kafka, name);
        link("create", name, "--source", kafka, "--topics", name + "-.*");
    }

    private static void link(String... words) {
        Ottla.run(Stream.of(List.of("mirror", "link"), List.of(words), List.of("--url", NODE.httpUrl()))
                        .flatMap(List::stream)
                        .toArray(String[]::new))
                .output();
    }
}
