package org.apache.kafka.streams.state;

import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.errors.StreamsException;

/** The serdes of a store, bound to the topic name that they are called with. */
@SuppressWarnings("InlineMeSuggester") // The deprecations mirror Kafka's API.
public final class StateSerdes<K, V> {
    public static final int TIMESTAMP_SIZE = 8;
    public static final int BOOLEAN_SIZE = 1;
    private final String topic;
    private final Serde<K> keySerde;
    private final Serde<V> valueSerde;

    public StateSerdes(String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        this.topic = Objects.requireNonNull(topic, "topic cannot be null");
        this.keySerde = Objects.requireNonNull(keySerde, "keySerde cannot be null");
        this.valueSerde = Objects.requireNonNull(valueSerde, "valueSerde cannot be null");
    }

    public static <K, V> StateSerdes<K, V> withBuiltinTypes(String topic, Class<K> keyClass, Class<V> valueClass) {
        return new StateSerdes<>(topic, Serdes.serdeFrom(keyClass), Serdes.serdeFrom(valueClass));
    }

    public String topic() {
        return topic;
    }

    public Serde<K> keySerde() {
        return keySerde;
    }

    public Serializer<K> keySerializer() {
        return keySerde.serializer();
    }

    public Deserializer<K> keyDeserializer() {
        return keySerde.deserializer();
    }

    @Deprecated
    public K keyFrom(byte[] raw) {
        return keyFrom(raw, new RecordHeaders());
    }

    public K keyFrom(byte[] raw, Headers headers) {
        return keyDeserializer().deserialize(topic, headers, raw);
    }

    @Deprecated
    public byte[] rawKey(K key) {
        return rawKey(key, new RecordHeaders());
    }

    public byte[] rawKey(K key, Headers headers) {
        return serialize(keySerializer(), key, headers);
    }

    public Serde<V> valueSerde() {
        return valueSerde;
    }

    public Serializer<V> valueSerializer() {
        return valueSerde.serializer();
    }

    public Deserializer<V> valueDeserializer() {
        return valueSerde.deserializer();
    }

    @Deprecated
    public V valueFrom(byte[] raw) {
        return valueFrom(raw, new RecordHeaders());
    }

    public V valueFrom(byte[] raw, Headers headers) {
        return valueDeserializer().deserialize(topic, headers, raw);
    }

    @Deprecated
    public byte[] rawValue(V value) {
        return rawValue(value, new RecordHeaders());
    }

    public byte[] rawValue(V value, Headers headers) {
        return serialize(valueSerializer(), value, headers);
    }

    private <T> byte[] serialize(Serializer<T> serializer, T data, Headers headers) {
        try {
            return serializer.serialize(topic, headers, data);
        } catch (ClassCastException e) {
            throw new StreamsException(
                    serializer.getClass().getName() + " cannot serialize "
                            + (data == null ? "null" : data.getClass().getName()) + " for " + topic
                            + "; give the store a matching serde or change the default serdes",
                    e);
        }
    }
}
