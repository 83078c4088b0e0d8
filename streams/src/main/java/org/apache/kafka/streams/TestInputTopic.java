package org.apache.kafka.streams;

import io.ottla.streams.topology.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.test.TestRecord;

/** Feeds records to a test driver. */
public class TestInputTopic<K, V> {
    private long elapsedMs;
    private final TopologyTestDriver driver;
    private final String topic;
    private final Serializer<K> keys;
    private final Serializer<V> values;
    private final Instant start;
    private final long advanceMs;

    TestInputTopic(
            TopologyTestDriver driver,
            String topic,
            Serializer<K> keys,
            Serializer<V> values,
            Instant start,
            long advanceMs) {
        this.driver = driver;
        this.topic = topic;
        this.keys = keys;
        this.values = values;
        this.start = start;
        this.advanceMs = advanceMs;
    }

    public void advanceTime(Duration advance) {
        elapsedMs += Durations.nonNegative(advance, "advance");
    }

    public void pipeInput(TestRecord<K, V> record) {
        Long time = record.timestamp();
        if (time == null) {
            time = start.toEpochMilli() + elapsedMs;
            elapsedMs += advanceMs;
        }
        driver.pipe(new ProducerRecord<>(
                topic,
                0,
                time,
                keys.serialize(topic, record.headers(), record.key()),
                values.serialize(topic, record.headers(), record.value()),
                record.headers()));
    }

    public void pipeInput(V value) {
        pipeInput(null, value, null);
    }

    public void pipeInput(K key, V value) {
        pipeInput(key, value, null);
    }

    public void pipeInput(V value, Instant time) {
        pipeInput(null, value, time);
    }

    public void pipeInput(K key, V value, long time) {
        pipeInput(key, value, Instant.ofEpochMilli(time));
    }

    public void pipeInput(K key, V value, Instant time) {
        pipeInput(new TestRecord<K, V>(key, value, time));
    }

    public void pipeRecordList(List<? extends TestRecord<K, V>> records) {
        for (TestRecord<K, V> record : records) {
            pipeInput(record);
        }
    }

    public void pipeKeyValueList(List<KeyValue<K, V>> pairs) {
        pairs.forEach(pair -> pipeInput(pair.key, pair.value));
    }

    public void pipeValueList(List<V> list) {
        list.forEach(value -> pipeInput(value));
    }

    public void pipeKeyValueList(List<KeyValue<K, V>> pairs, Instant first, Duration advance) {
        driver.createInputTopic(topic, keys, values, first, advance).pipeKeyValueList(pairs);
    }

    public void pipeValueList(List<V> list, Instant first, Duration advance) {
        driver.createInputTopic(topic, keys, values, first, advance).pipeValueList(list);
    }

    @Override
    public String toString() {
        return "TestInputTopic[topic='" + topic + "', keySerializer="
                + keys.getClass().getSimpleName() + ", valueSerializer="
                + values.getClass().getSimpleName() + "]";
    }
}
