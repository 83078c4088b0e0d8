package org.apache.kafka.streams;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.streams.test.TestRecord;

/** Reads what a test driver wrote to a topic. */
public class TestOutputTopic<K, V> {
    private final Map<String, Queue<ProducerRecord<byte[], byte[]>>> outputs;
    private final String topic;
    private final Deserializer<K> keys;
    private final Deserializer<V> values;

    TestOutputTopic(
            Map<String, Queue<ProducerRecord<byte[], byte[]>>> outputs,
            String topic,
            Deserializer<K> keys,
            Deserializer<V> values) {
        this.outputs = outputs;
        this.topic = topic;
        this.keys = keys;
        this.values = values;
    }

    public final long getQueueSize() {
        return outputs.containsKey(topic) ? outputs.get(topic).size() : 0;
    }

    public final boolean isEmpty() {
        return getQueueSize() == 0;
    }

    public TestRecord<K, V> readRecord() {
        if (isEmpty()) {
            throw new NoSuchElementException(
                    (outputs.containsKey(topic) ? "Empty" : "Uninitialized") + " topic: " + topic);
        }
        var raw = outputs.get(topic).remove();
        return new TestRecord<>(
                keys.deserialize(topic, raw.headers(), raw.key()),
                values.deserialize(topic, raw.headers(), raw.value()),
                raw.headers(),
                raw.timestamp());
    }

    public V readValue() {
        return readRecord().value();
    }

    public KeyValue<K, V> readKeyValue() {
        var record = readRecord();
        return KeyValue.pair(record.key(), record.value());
    }

    public List<TestRecord<K, V>> readRecordsToList() {
        return all(this::readRecord);
    }

    public List<KeyValue<K, V>> readKeyValuesToList() {
        return all(this::readKeyValue);
    }

    public List<V> readValuesToList() {
        return all(this::readValue);
    }

    public Map<K, V> readKeyValuesToMap() {
        Map<K, V> latest = new HashMap<>();
        for (var pair : readKeyValuesToList()) {
            if (pair.key == null) {
                throw new IllegalStateException("Topic " + topic + " has a null key; read it as a list");
            }
            latest.put(pair.key, pair.value);
        }
        return latest;
    }

    private <T> List<T> all(Supplier<T> next) {
        List<T> list = new ArrayList<>();
        while (!isEmpty()) {
            list.add(next.get());
        }
        return list;
    }

    @Override
    public String toString() {
        return "TestOutputTopic[topic='" + topic + "', keyDeserializer="
                + keys.getClass().getSimpleName() + ", valueDeserializer="
                + values.getClass().getSimpleName() + ", size=" + getQueueSize() + "]";
    }
}
