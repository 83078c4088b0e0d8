package org.apache.kafka.streams.processor.internals;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Shows a record to OpenTelemetry's Java agent; see {@link StreamTask}. */
final class PartitionGroup {
    private PartitionGroup() {}

    static StampedRecord nextRecord(ConsumerRecord<?, ?> record) {
        return new StampedRecord(record);
    }
}
