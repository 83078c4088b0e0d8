package io.ottla.streams.runtime.restore;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.processor.RecordContext;
import org.jspecify.annotations.Nullable;

/** Where a task sends its results and changelog records. */
public interface TaskOutput {
    /** Sends without waiting. The node and the source name the origin if the send fails. */
    void send(ProducerRecord<byte[], byte[]> record, LocalTask from, String node, @Nullable RecordContext source);

    /** The number of partitions that a sink's partitioner sees. */
    int partitionCount(String topic);
}
