package io.ottla.connect.source;

import io.ottla.connect.offsets.SourceOffsets;
import io.ottla.connect.offsets.state.SourceProgress;
import io.ottla.connect.offsets.state.SourceProgress.Ticket;
import io.ottla.connect.pipeline.RecordFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Writes a source's records and commits their offsets. Called by the task's thread. */
interface Delivery {
    /** A poll that takes this long had no record ready. */
    long WAITING_POLL_MS = 50;

    /** Whether the producer's error lies in the record itself, which is too large or invalid. */
    static boolean blamesRecord(@Nullable Exception error) {
        return error instanceof RecordTooLargeException
                || error instanceof RecordBatchTooLargeException
                || error instanceof InvalidRecordException
                || error instanceof InvalidTimestampException;
    }

    /** Adds the records of a poll to the progress, and returns their tickets. An empty poll ends all shared offsets. */
    static List<Ticket<Map<String, ?>, Map<String, ?>>> submit(
            List<SourceRecord> records,
            SourceOffsets offsets,
            SourceProgress<Map<String, ?>, Map<String, ?>> progress) {
        offsets.takeRead(progress::startAt);
        List<Ticket<Map<String, ?>, Map<String, ?>>> tickets = new ArrayList<>(records.size());
        for (SourceRecord source : records) {
            // A plugin may change one map for all its records.
            Map<String, ?> offset = source.sourceOffset();
            tickets.add(
                    progress.submit(source.sourcePartition(), offset == null ? offset : new LinkedHashMap<>(offset)));
        }
        progress.endPoll();
        if (records.isEmpty()) {
            progress.rest();
        }
        return tickets;
    }

    /** Takes the records of a poll, before the first of them is sent or rejected. There may be none. */
    void polled(List<SourceRecord> records);

    /** The plugin has asked for a retry, and may read its stored offsets before it returns further records. */
    default void retrying() {}

    /** Whether polled records wait for the end of their offset before they are written. */
    default boolean holdsRecords() {
        return false;
    }

    /** Takes the next polled record with its serialized form, which is null if a transform dropped it. */
    void send(SourceRecord source, @Nullable ProducerRecord<byte[], byte[]> record);
    /** Takes the next polled record, which failed. */
    void reject(SourceRecord source, RecordFailure failure);
    /** Called after each poll, and regularly during a pause. */
    void endBatch();
    /** Whether the broker has answered for every record. */
    boolean isSettled();

    /** Commits what is safe before the task stops. It is not clean after a failure or in the middle of a batch. */
    void finish(boolean clean);
}
