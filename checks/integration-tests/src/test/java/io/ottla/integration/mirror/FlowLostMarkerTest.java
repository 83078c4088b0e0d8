package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.RunningFlow.awaitValues;
import static io.ottla.integration.mirror.Side.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.integration.SmallClusters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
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
                Side west = onDisk()) {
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

    /** The abort after the refusal would write its marker where the commit marker was. */
    @Test
    void aRefusedTransactionDoesNotHideTheLoss() throws IOException {
        try (Side east = new Side();
                Side west = onDisk();
                RunningFlow flow = new RunningFlow("tight", east, west, "sync.topic.configs.enabled=false")) {
            east.create("tight", "a");
            awaitValues(west, "tight.tight", "a");
            east.write("tight", "b");
            awaitValues(west, "tight.tight", "a", "b");
            west.configure("tight.tight", "max.message.bytes", "500");
            west.cluster.killBroker(1);
            cutMarker("tight.tight");
            east.write(
                    "tight",
                    Stream.generate(() -> UUID.randomUUID().toString())
                            .limit(100)
                            .collect(Collectors.joining()));
            west.cluster.startBroker(1);

            flow.awaitProblem("partition tight-0", "offset 2 cannot be copied");
            awaitValues(west, "tight.tight", "a", "b");
        }
    }

    @Test
    void aCopyWhoseLastRecordIsUnreadableStopsNoOther() throws IOException {
        try (Side east = new Side();
                Side west = onDisk()) {
            List.of("worn-bad", "worn-good").forEach(topic -> east.create(topic, "a"));
            try (RunningFlow flow = new RunningFlow("worn", east, west, "tasks.max=1")) {
                awaitValues(west, "worn.worn-bad", "a");
                awaitValues(west, "worn.worn-good", "a");
                flow.awaitCaughtUp();
            }
            try (FileChannel segment = segment("worn.worn-bad")) {
                segment.write(ByteBuffer.wrap(new byte[] {42}), segment.size() - MARKER_BYTES - 2);
            }
            east.write("worn-good", "b");

            try (RunningFlow flow = new RunningFlow("worn", east, west, "tasks.max=1")) {
                awaitValues(west, "worn.worn-good", "a", "b");
                flow.awaitProblem("partition worn-bad-0", "cannot read the last record");
            }
        }
    }

    private Side onDisk() {
        return new Side(SmallClusters.builder().set("log.dirs", disk.toString()).start(), Map.of(), Optional.empty());
    }

    private static String copy(String topic) {
        return topic.split("-", 2)[0] + "." + topic;
    }

    private void cutMarker(String copy) throws IOException {
        try (FileChannel segment = segment(copy)) {
            segment.truncate(segment.size() - MARKER_BYTES);
        }
    }

    private FileChannel segment(String copy) throws IOException {
        try (Stream<Path> files = Files.walk(disk)) {
            Path segment = files.filter(file -> file.toString().endsWith(".log")
                            && file.getParent().getFileName().toString().startsWith(copy + "-0"))
                    .findFirst()
                    .orElseThrow();
            return FileChannel.open(segment, StandardOpenOption.WRITE);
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
