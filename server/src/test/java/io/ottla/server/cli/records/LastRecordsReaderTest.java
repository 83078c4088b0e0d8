package io.ottla.server.cli.records;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LastRecordsReaderTest {
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void givesUpOnAPartitionThatSendsNothing() {
        TopicPartition partition = new TopicPartition("t", 3);
        LastRecordsReader reader =
                new LastRecordsReader(new MockConsumer<>("none"), Map.of(partition, 0L), Map.of(partition, 5L));

        assertThatThrownBy(() -> reader.read(1)).hasMessageContaining("partition 3 has sent nothing");
    }
}
