package io.ottla.storage.producer;

import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A producer's last entry in a log. Its batch is never removed, because recovery needs its sequence number and epoch.
 *
 * @param epoch its epoch
 * @param lastDataOffset the offset of its last record in that epoch; -1 if its last entry is a marker
 */
public record LastOfProducer(short epoch, long lastDataOffset) {
    /** Whether this batch of the producer holds that last entry. */
    public boolean isIn(RecordBatch batch) {
        return lastDataOffset >= 0
                ? batch.lastOffset() == lastDataOffset
                : batch.isControlBatch() && batch.producerEpoch() == epoch;
    }
}
