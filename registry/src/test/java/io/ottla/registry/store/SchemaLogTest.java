package io.ottla.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.clients.ClusterClients;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class SchemaLogTest {
    private static final TopicPartition PARTITION = new TopicPartition(RegistrySettings.TOPIC, 0);
    private static final byte[] KEY = "{\"keytype\":\"NOOP\",\"magic\":0}".getBytes(StandardCharsets.UTF_8);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");

    /** With a timeout of 0 ms a request polls once. No second reader can be created from this address. */
    private final RegistrySettings settings = RegistrySettings.of(ClusterClients.anonymous("not an address"), 1, 0);

    @Test
    void theRequestAfterATimeoutContinuesWhereLoadingStopped() throws Exception {
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.updateEndOffsets(Map.of(PARTITION, 2L));
        deliverInOnePoll(0);
        deliverInOnePoll(1);

        try (SchemaLog log = new SchemaLog(settings, () -> 0, new SchemaLogReader(settings, consumer))) {
            assertThatThrownBy(() -> read(log))
                    .hasCauseInstanceOf(RegistryUnavailable.class)
                    .hasMessageContaining("still loading");

            read(log);

            assertThat(consumer.position(PARTITION)).isEqualTo(2);
        }
    }

    private void deliverInOnePoll(long offset) {
        consumer.schedulePollTask(
                () -> consumer.addRecord(new ConsumerRecord<>(PARTITION.topic(), 0, offset, KEY, null)));
    }

    private static void read(SchemaLog log) throws Exception {
        log.upToDate().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}
