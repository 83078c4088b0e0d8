package org.apache.kafka.streams.processor.api;

import org.apache.kafka.common.header.Headers;

/** A record that a query returns. Its headers cannot be changed. */
public interface ReadOnlyRecord<K, V> {
    K key();

    V value();

    long timestamp();

    Headers headers();
}
