package io.ottla.streams.runtime.group;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.internals.AsyncKafkaConsumer;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceListener;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The calls of a streams group that only Kafka's internal consumer has. A simulation's client supplier overrides them. */
public interface StreamsGroupConsumers {
    /** A member that sends and fills this data. */
    default Consumer<byte[], byte[]> connect(Map<String, Object> settings, StreamsRebalanceData data) {
        var bytes = new ByteArrayDeserializer();
        return new AsyncKafkaConsumer<>(
                new ConsumerConfig(ConsumerConfig.appendDeserializerToConfig(settings, bytes, bytes)),
                bytes,
                bytes,
                Optional.of(data));
    }

    /** Makes a consumer from {@link #connect} join. */
    default void subscribe(Consumer<byte[], byte[]> consumer, List<String> topics, StreamsRebalanceListener listener) {
        ((AsyncKafkaConsumer<byte[], byte[]>) consumer).subscribe(topics, listener);
    }
}
