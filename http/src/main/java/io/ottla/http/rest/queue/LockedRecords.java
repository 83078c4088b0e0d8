package io.ottla.http.rest.queue;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Records that one fetch of a session has locked, and that no worker has yet. */
record LockedRecords(List<ConsumerRecord<byte[], byte[]>> records, LeaderSession session, FetchedRecords fetch) {
    /** Whether at least half of their lock is left. */
    boolean isFresh(long nowMs) {
        return !session.hasEnded() && nowMs < fetch.atMs + fetch.lockMs / 2;
    }

    /** Returns them to their partitions. Their delivery does not count. */
    void giveBack() {
        if (!session.hasEnded()) {
            records.forEach(record -> session.acknowledgements.add(
                    AcknowledgementBatch.unused(FetchedRecords.place(record), record.offset())));
        }
    }
}
