package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.clock.ClockAgentJar;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clocks of three nodes are far apart: nothing in the cluster may depend on them. */
@Tag("long")
@Tag("part:cluster")
class ClocksIT {
    @TempDir
    Path folder;

    @Test
    void aClusterWhoseClocksAreHoursApartFailsOverAndLosesNothing() {
        ClockAgentJar agent = ClockAgentJar.in(folder);
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(
                3,
                NodeSettings.named("ClocksIT"),
                (node, same) -> same.withEnvironment("OTTLA_OPTS", agent.option(Duration.ofHours(5L * (node - 1)))))) {
            assertThat(timesOf(cluster))
                    .as("the nodes' stamps in hours from now; the one that is behind the others goes by their time")
                    .containsExactlyInAnyOrder(5L, 5L, 10L);
            try (Workload workload = Workload.replicated(cluster, "clocks", 3)) {
                workload.awaitProgress(1_000);
                for (int node = 1; node <= Form.of(1, 3); node++) {
                    cluster.node(node).kill9();
                    workload.awaitProgress(1_000);
                    cluster.node(node).restart();
                    cluster.awaitAllInSync("clocks");
                }
                workload.finish();
            }
            cluster.closeAndForget();
        }
    }

    @Test
    void aLeaderWhoseClockIsAYearAheadDeletesOnlyWhatHasExpired() {
        ClockAgentJar agent = ClockAgentJar.in(folder);
        NodeSettings settings = NodeSettings.named("ClocksIT-year")
                .with("ottla.retention.by", "timestamp")
                .with("log.initial.task.delay.ms", "0")
                .with("log.retention.check.interval.ms", "200");
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(
                        3,
                        settings,
                        (node, same) -> same.withEnvironment(
                                "OTTLA_OPTS", agent.option(Duration.ofDays(node == 1 ? 365 : 0))));
                Admin admin = JavaClients.admin(cluster.bootstrap());
                Producer<String, String> producer = JavaClients.producer(cluster.bootstrap(), Map.of())) {
            JavaClients.get(admin.createTopics(
                            List.of(new NewTopic("ages", Map.of(0, List.of(1, 2, 3), 1, List.of(1, 2, 3)))))
                    .all());
            long nowMs = System.currentTimeMillis();
            JavaClients.get(producer.send(new ProducerRecord<>("ages", 0, nowMs, "key", "new")));
            // Each of these goes in a check of its own, so the new record has been through one.
            for (long offset = 1; offset <= 2; offset++) {
                long expiredMs = nowMs - Duration.ofDays(8).toMillis();
                JavaClients.get(producer.send(new ProducerRecord<>("ages", 1, expiredMs, "key", "old")));
                long start = offset;
                await().until(() -> startOf(admin, 1) == start);
            }

            assertThat(startOf(admin, 0)).isZero();
            cluster.closeAndForget();
        }
    }

    private static long startOf(Admin admin, int number) {
        TopicPartition partition = new TopicPartition("ages", number);
        return JavaClients.get(admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition))
                .offset();
    }

    /** What the leaders of three partitions take for the time, in hours from now. */
    private static List<Long> timesOf(ClusterOfProcesses cluster) {
        JavaClients.createTopic(cluster.bootstrap(), "times", 3, Map.of("message.timestamp.type", "LogAppendTime"));
        try (Producer<String, String> producer = JavaClients.producer(cluster.bootstrap(), Map.of())) {
            return IntStream.range(0, 3)
                    .mapToObj(partition ->
                            JavaClients.get(producer.send(new ProducerRecord<>("times", partition, "key", "value"))))
                    .map(written -> Math.round((written.timestamp() - System.currentTimeMillis()) / 3_600_000.0))
                    .toList();
        }
    }
}
