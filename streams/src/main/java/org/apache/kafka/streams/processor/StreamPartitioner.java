package org.apache.kafka.streams.processor;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.Headers;

/** Chooses the partitions of a record. */
public interface StreamPartitioner<K, V> {
    /** An empty Optional selects the default partition. An empty set drops the record. */
    Optional<Set<Integer>> partitions(String topic, K key, V value, int partitionCount);

    /** The engine calls this form. Override it to choose by the record's headers. */
    default Optional<Set<Integer>> partitions(String topic, K key, V value, Headers headers, int partitionCount) {
        return partitions(topic, key, value, partitionCount);
    }
}
