package org.apache.kafka.streams.processor.internals;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.processor.StreamPartitioner;

/** Chooses the partition by the hash of the serialized key, as the producer does. */
public class DefaultStreamPartitioner<K, V> implements StreamPartitioner<K, V> {
    private final Serializer<K> keys;

    public DefaultStreamPartitioner(Serializer<K> keys) {
        this.keys = keys;
    }

    @Override
    public Optional<Set<Integer>> partitions(String topic, K key, V value, int count) {
        return partitions(topic, key, value, new RecordHeaders(), count);
    }

    @Override
    public Optional<Set<Integer>> partitions(String topic, K key, V value, Headers headers, int count) {
        return Optional.ofNullable(keys.serialize(topic, headers, key))
                .map(bytes -> Set.of(Utils.toPositive(Utils.murmur2(bytes)) % count));
    }
}
