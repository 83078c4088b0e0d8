package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.RunningFlow.awaitValues;
import static io.ottla.integration.mirror.Side.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a flow writes to and reads from its progress topic. */
@Tag("system")
@Tag("part:mirror")
class FlowProgressTest {
    private static final String PROGRESS = "mm2-offsets.wide.internal";
    private static final int RECORD_BYTES = 1024;
    private static final int RECORDS_PER_SECOND = 500;
    /** More than the interval of progress records. */
    private static final int SECONDS = Boolean.getBoolean("ottla.long") ? 60 : 11;

    @Test
    void progressIsOnePercentOfThePayloadAndIsReadOnceAndAnIdleTaskWritesNothing(@TempDir Path plugins)
            throws IOException {
        Path reads = plugins.resolve("reads.txt");
        NotedReads.pack(plugins.resolve("reads.jar"));
        try (Side east = new Side();
                Side west = new Side();
                var producer = east.clients.producer("test", Map.of());
                RunningFlow flow = new RunningFlow(
                        "wide",
                        east,
                        west,
                        "offset.storage.partitions=25",
                        "plugin.path=" + plugins,
                        "there.consumer.interceptor.classes=" + NotedReads.class.getName(),
                        "there.consumer.noted.topic=" + PROGRESS,
                        "there.consumer.noted.file=" + reads)) {
            result(east.admin
                    .createTopics(List.of(new NewTopic("wide", 50, (short) 1)))
                    .all());
            write(producer, 50);
            awaitCopied(flow, 50);

            long before = bytes(west, PROGRESS);
            int records = SECONDS * RECORDS_PER_SECOND;
            write(producer, records);
            awaitCopied(flow, 50 + records);
            double percent = 100.0 * (bytes(west, PROGRESS) - before) / (records * RECORD_BYTES);
            System.out.printf("The progress topic grew by %.2f %% of the payload%n", percent);
            assertThat(percent).isPositive().isLessThanOrEqualTo(1);

            east.create("wide-new", "a");
            awaitValues(west, "wide.wide-new", "a");
            flow.awaitCaughtUp();
            assertThat(Files.readAllLines(reads))
                    .hasSizeGreaterThanOrEqualTo(50)
                    .doesNotHaveDuplicates();

            // The new stream has turned all progress into records, so nothing is left to write.
            AtomicLong last = new AtomicLong();
            Awaitility.await()
                    .during(Duration.ofSeconds(SECONDS / 4))
                    .atMost(Duration.ofSeconds(SECONDS + 3))
                    .until(() -> {
                        long now = bytes(west, "");
                        return last.getAndSet(now) == now;
                    });
        }
    }

    private static void write(Producer<byte[], byte[]> producer, int records) {
        long startNanos = System.nanoTime();
        for (int i = 0; i < records; i++) {
            LockSupport.parkNanos(startNanos + i * 1_000_000_000L / RECORDS_PER_SECOND - System.nanoTime());
            var unused = producer.send(new ProducerRecord<>("wide", i % 50, null, new byte[RECORD_BYTES]));
        }
        producer.flush();
    }

    private static void awaitCopied(RunningFlow flow, int records) {
        soon(() -> assertThat(flow.metric("records_total")).containsExactly((double) records));
    }

    /** The size of the topics whose names start with the prefix. */
    private static long bytes(Side side, String prefix) {
        var brokers = result(side.admin.describeCluster().nodes()).stream()
                .map(node -> node.id())
                .toList();
        return result(side.admin.describeLogDirs(brokers).allDescriptions()).values().stream()
                .flatMap(dirs -> dirs.values().stream())
                .flatMap(dir -> dir.replicaInfos().entrySet().stream())
                .filter(replica -> replica.getKey().topic().startsWith(prefix))
                .mapToLong(replica -> replica.getValue().size())
                .sum();
    }
}
