package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A log of three segments with a record each. The second has a wrong byte, which a check has found and noted as a hole. */
final class HoleData {
    private static final TopicPartition LOG = new TopicPartition("holed", 0);
    private static final List<String> VALUES = List.of("before", "damaged", "behind");

    private HoleData() {}

    static void write(OttlaProcess node) throws IOException {
        JavaClients.createTopic(node.bootstrap(), LOG.topic(), 1, Map.of("segment.ms", "1000"));
        try (Producer<String, String> producer = JavaClients.producer(node.bootstrap(), Map.of())) {
            for (int offset = 0; offset < VALUES.size(); offset++) {
                long timestamp = Fixture.WRITTEN_AT.plusSeconds(2L * offset).toEpochMilli();
                JavaClients.get(producer.send(new ProducerRecord<>(LOG.topic(), 0, timestamp, "", VALUES.get(offset))));
            }
        }
        // A recovery takes damage above the stored recovery point for a torn write.
        node.restartWith(node.settings());
        Path segment = node.folderOf(LOG).orElseThrow().resolve("00000000000000000001.log");
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'?'}), file.size() - 2);
        }
        assertThatThrownBy(() -> Scripts.overHttp(node, "partition", "check", LOG.topic()))
                .hasMessageContaining("exit code 1");
        assertNoted(node);
    }

    /** Checks that the node warns before anybody has read the log, and serves the records around the hole. */
    static void assertNoted(OttlaProcess node) {
        await().untilAsserted(() ->
                assertThat(node.readiness().warnings()).anyMatch(text -> text.contains("damaged_replica")));
        assertThat(firstFetchAt(node, 0)).containsExactly("before");
        assertThat(firstFetchAt(node, 2)).containsExactly("behind");
    }

    private static List<String> firstFetchAt(OttlaProcess node, long offset) {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> reader = JavaClients.consumer(node.bootstrap(), Map.of())) {
            reader.assign(List.of(LOG));
            reader.seek(LOG, offset);
            await().pollInSameThread().until(() -> {
                reader.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return !values.isEmpty();
            });
        }
        return values;
    }
}
