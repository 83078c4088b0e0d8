package org.apache.kafka.streams.test;

import io.ottla.streams.topology.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** An input or output record of a test. */
public class TestRecord<K, V> {
    private final K key;
    private final V value;
    private final Headers headers;
    private final Instant time;

    public TestRecord(K key, V value, Headers headers, Instant time) {
        this.key = key;
        this.value = value;
        this.headers = new RecordHeaders(headers);
        this.time = time;
    }

    public TestRecord(K key, V value, Headers headers, Long time) {
        this(
                key,
                value,
                headers,
                time == null
                        ? null
                        : Instant.ofEpochMilli(Durations.nonNegative(Duration.ofMillis(time), "timestamp")));
    }

    public TestRecord(K key, V value, Instant time) {
        this(key, value, null, time);
    }

    public TestRecord(K key, V value, Headers headers) {
        this(key, value, headers, (Instant) null);
    }

    public TestRecord(K key, V value) {
        this(key, value, (Instant) null);
    }

    public TestRecord(V value) {
        this(null, value);
    }

    public TestRecord(ConsumerRecord<K, V> record) {
        this(record.key(), record.value(), record.headers(), Instant.ofEpochMilli(record.timestamp()));
    }

    public TestRecord(ProducerRecord<K, V> record) {
        this(record.key(), record.value(), record.headers(), record.timestamp());
    }

    public K key() {
        return key;
    }

    public V value() {
        return value;
    }

    public Headers headers() {
        return headers;
    }

    public Long timestamp() {
        return time == null ? null : time.toEpochMilli();
    }

    public K getKey() {
        return key;
    }

    public V getValue() {
        return value;
    }

    public Headers getHeaders() {
        return headers;
    }

    public Instant getRecordTime() {
        return time;
    }

    /** Equivalent to {@link #equals}, because a test record has no partition. */
    public boolean equalsIgnorePartition(TestRecord<? extends K, ? super V> other) {
        return equals(other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TestRecord<?, ?> that
                && Objects.equals(key, that.key)
                && Objects.equals(value, that.value)
                && Objects.equals(headers, that.headers)
                && Objects.equals(time, that.time);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, value, headers, time);
    }

    @Override
    public String toString() {
        return "TestRecord[key=" + key + ", value=" + value + ", headers=" + headers + ", recordTime=" + time + "]";
    }
}
