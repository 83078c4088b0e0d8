package org.apache.kafka.streams.state;

/** A key-value store that keeps a timestamp and headers with each value. Unlike Kafka's, it also answers {@code query()} on RocksDB. */
public interface TimestampedKeyValueStoreWithHeaders<K, V> extends KeyValueStore<K, ValueTimestampHeaders<V>> {}
