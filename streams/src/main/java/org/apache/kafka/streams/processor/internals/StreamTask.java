package org.apache.kafka.streams.processor.internals;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Surrounds the processing of each record. OpenTelemetry's Java agent finds this class, {@link PartitionGroup} and their methods by
 * name, and keeps a span open from {@code nextRecord} until {@code process} ends.
 */
public final class StreamTask {
    private StreamTask() {}

    /** Runs the work for this record. */
    public static void process(ConsumerRecord<?, ?> record, Runnable work) {
        var _ = PartitionGroup.nextRecord(record);
        work.run();
    }
}
