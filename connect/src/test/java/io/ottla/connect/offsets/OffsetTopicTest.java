package io.ottla.connect.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.connect.definition.ClientFactory;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class OffsetTopicTest implements ClientFactory {
    private static final String NAME = "offsets";
    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final Map<String, ?> FILE = Map.of("file", "a");

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final AtomicBoolean brokerKnowsTopic = new AtomicBoolean();

    @Test
    void readsANewTopicThatOneBrokerDoesNotKnowYet() {
        var written = new OffsetTable()
                .records(NAME, "files", Map.of(FILE, Map.of("line", 7L)))
                .get(0);
        consumer.updatePartitions(NAME, List.of(new PartitionInfo(NAME, 0, null, null, null)));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.schedulePollTask(
                () -> consumer.addRecord(new ConsumerRecord<>(NAME, 0, 0, written.key(), written.value())));

        try (OffsetTopic topic =
                new OffsetTopic(NAME, this, getClass().getClassLoader(), Map.of(), Map.of(), Map.of())) {
            assertThat(topic.readToEnd().offset("files", FILE)).isEqualTo(Map.of("line", 7L));
        }
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, String> settings) {
        return consumer;
    }

    @Override
    public Admin admin(Map<String, String> settings) {
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (admin, method, arguments) -> method.getName().equals("listOffsets") ? endOffset() : null);
    }

    private ListOffsetsResult endOffset() {
        var end = new KafkaFutureImpl<ListOffsetsResultInfo>();
        if (brokerKnowsTopic.getAndSet(true)) {
            end.complete(new ListOffsetsResultInfo(1, -1, Optional.empty()));
        } else {
            end.completeExceptionally(new UnknownTopicOrPartitionException(NAME));
        }
        return new ListOffsetsResult(Map.of(PARTITION, end));
    }
}
