package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.RunningFlow.awaitValues;
import static io.ottla.integration.mirror.Side.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.integration.SmallClusters;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The target loses the last commit marker of its copies in a power failure, and keeps the flows' progress. */
@Tag("system")
@Tag("part:mirror")
class FlowLostMarkerTest {
    private static final int MARKER_BYTES = 78;
    private static final List<String> TOPICS = List.of("live-idle", "live-busy", "off-open", "off-aborted");

    @TempDir
    Path disk;

    @Test
    void committedReadersGetEachRecordOnce() throws IOException {
        try (Side east = new Side();
                Side west = new Side(
                        SmallClusters.builder().set("log.dirs", disk.toString()).start(), Map.of(), Optional.empty())) {
            TOPICS.forEach(topic -> east.create(topic, "a"));
            try (RunningFlow live = new RunningFlow("live", east, west, "tasks.max=1")) {
                try (RunningFlow off = new RunningFlow("off", east, west, "tasks.max=1")) {
                    TOPICS.forEach(topic -> awaitValues(west, copy(topic), "a"));
                    TOPICS.forEach(topic -> east.write(topic, "b"));
                    TOPICS.forEach(topic -> awaitValues(west, copy(topic), "a", "b"));
                    off.awaitCaughtUp();
                }
                west.cluster.killBroker(1);
                for (String topic : TOPICS) {
                    cutMarker(copy(topic));
                }
                east.write("live-busy", "c");
                west.cluster.startBroker(1);

                live.awaitProblem("copy of live-idle-0", "lost the commit of offset 2", "from source offset 1");
                awaitValues(west, "live.live-idle", "a", "b");
                awaitValues(west, "live.live-busy", "a", "b", "c");
            }
            soon(() -> abort(west, new TopicPartition("off.off-aborted", 0)));
            try (RunningFlow off = new RunningFlow("off", east, west, "tasks.max=1")) {
                awaitValues(west, "off.off-aborted", "a", "b");
                awaitValues(west, "off.off-open", "a", "b");
                off.awaitCaughtUp("copy of off-open-0", "copy of off-aborted-0");
            }
            east.write("off-open", "c");
            try (RunningFlow off = new RunningFlow("off", east, west, "tasks.max=1")) {
                awaitValues(west, "off.off-open", "a", "b", "c");
                off.awaitCaughtUp();
            }
        }
    }

    private static String copy(String topic) {
        return topic.split("-", 2)[0] + "." + topic;
    }

    private void cutMarker(String copy) throws IOException {
        try (Stream<Path> files = Files.walk(disk)) {
            Path segment = files.filter(file -> file.toString().endsWith(".log")
                            && file.getParent().getFileName().toString().startsWith(copy + "-0"))
                    .findFirst()
                    .orElseThrow();
            try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                channel.truncate(channel.size() - MARKER_BYTES);
            }
        }
    }

    /** The coordinator writes this marker for a later transaction that was open at the failure. */
    private static void abort(Side side, TopicPartition partition) {
        ProducerState producer = result(
                        side.admin.describeProducers(List.of(partition)).partitionResult(partition))
                .activeProducers()
                .get(0);
        assertThat(producer.currentTransactionStartOffset()).hasValue(2);
        result(side.admin
                .abortTransaction(new AbortTransactionSpec(
                        partition,
                        producer.producerId(),
                        (short) producer.producerEpoch(),
                        producer.coordinatorEpoch().orElse(0)))
                .all());
    }
}
