package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Acknowledged records of a durable topic that a power failure has left in the write-ahead log alone. */
final class WriteAheadData {
    private static final String TOPIC = "durable";
    private static final String SEGMENT = "data/durable-0/00000000000000000000.log";

    /** The first record of a leader epoch is forced with its segment. */
    private static final String FORCED = "forced";

    private static final List<String> WRITTEN_AHEAD =
            IntStream.range(0, 20).mapToObj(number -> "written ahead " + number).toList();

    private WriteAheadData() {}

    /** Kills the node, and cuts off what the segment has got since its last fsync. */
    static void writeAndLosePower(OttlaProcess node) throws IOException {
        JavaClients.createTopic(node.bootstrap(), TOPIC, 1, Map.of("flush.messages", "1"));
        Path segment = node.data().resolve(SEGMENT);
        long forced;
        try (Producer<String, String> producer = JavaClients.producer(node.bootstrap(), Map.of())) {
            JavaClients.get(producer.send(new ProducerRecord<>(TOPIC, FORCED)));
            forced = Files.size(segment);
            WRITTEN_AHEAD.forEach(value -> JavaClients.get(producer.send(new ProducerRecord<>(TOPIC, value))));
        }
        node.kill9();
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(forced);
        }
        assertOnlyInTheWriteAheadLog(node.data());
    }

    static void assertOnlyInTheWriteAheadLog(Path data) {
        assertThat(Folders.read(data.resolve(SEGMENT))).contains(FORCED).doesNotContain("written ahead");
        String entries = Folders.read(data.resolve("data/write-ahead-0"));
        assertThat(WRITTEN_AHEAD).allMatch(entries::contains, "is in write-ahead-0");
    }

    static void assertWhole(OttlaProcess node) {
        assertThat(JavaClients.readAll(node.bootstrap(), TOPIC))
                .extracting(ConsumerRecord::value)
                .containsExactlyElementsOf(
                        Stream.concat(Stream.of(FORCED), WRITTEN_AHEAD.stream()).toList());
    }
}
