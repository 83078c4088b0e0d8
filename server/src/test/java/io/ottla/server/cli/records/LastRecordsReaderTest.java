package io.ottla.server.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LastRecordsReaderTest {
    private final TopicPartition partition = new TopicPartition("t", 3);
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final LastRecordsReader reader = new LastRecordsReader(
            consumer, Map.of(partition, 0L), Map.of(partition, 5L), new PrintStream(err, true, UTF_8));

    @Test
    void waitsForASilentPartitionAndNamesIt() {
        consumer.updatePartitions("t", List.of(new PartitionInfo("t", 3, null, null, null)));
        for (int halfSecond = 0; halfSecond < 600; halfSecond++) {
            consumer.scheduleNopPollTask();
        }
        consumer.schedulePollTask(() -> consumer.addRecord(new ConsumerRecord<>("t", 3, 4, new byte[0], new byte[0])));

        assertThat(reader.read(1)).hasSize(1);
        assertThat(err.toString(UTF_8)).contains("still waiting for the leader of partition 3");
    }

    @Test
    void givesUpOnADeletedTopic() {
        assertThatThrownBy(() -> reader.read(1)).hasMessage("topic 't' was deleted");
    }
}
