package io.ottla.http.rest.format;

import io.ottla.http.rest.format.SchemaFormats.Written;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** A record that many streams read. While it is shared, it keeps its JSON in each format that was asked for. Thread-safe. */
public final class SharedRecord {
    /** A shared record and its encodings together take at most so many times its size. */
    public static final int WEIGHT = 5;

    private final ConsumerRecord<byte[], byte[]> record;
    private final long bytes;
    private volatile long room;
    private volatile @Nullable Encoding newest;

    /**
     * The record as JSON in one format.
     *
     * @param bySchema the parts that only a reader with the right to their schema may see
     */
    @SuppressWarnings("ArrayRecordComponent") // Written to responses as they are, and never compared.
    record Encoding(
            String keyFormat,
            String valueFormat,
            byte[] json,
            List<Written> bySchema,
            @Nullable Encoding earlier) {}

    /** A record that keeps no encoding yet. */
    public SharedRecord(ConsumerRecord<byte[], byte[]> record) {
        this.record = record;
        this.bytes = RecordSize.total(record);
    }

    /** The record as it was fetched. */
    public ConsumerRecord<byte[], byte[]> record() {
        return record;
    }

    /** Its {@link RecordSize#total}. */
    public long bytes() {
        return bytes;
    }

    /** Keeps encodings from now on. The caller counts {@link #WEIGHT} times its bytes. */
    public synchronized void share() {
        room = (WEIGHT - 1) * bytes;
    }

    /** Drops the encodings, so that a slow reader holds only the record. */
    public synchronized void unshare() {
        room = 0;
        newest = null;
    }

    @Nullable
    Encoding encoding(ChosenFormats format) {
        Encoding known = newest;
        while (known != null
                && !(known.keyFormat().equals(format.key().name())
                        && known.valueFormat().equals(format.value().name()))) {
            known = known.earlier();
        }
        return known;
    }

    boolean hasRoomFor(int jsonBytes) {
        return jsonBytes <= room;
    }

    synchronized void keep(ChosenFormats format, byte[] json, List<Written> bySchema) {
        if (hasRoomFor(json.length) && encoding(format) == null) {
            room = room - json.length;
            newest = new Encoding(format.key().name(), format.value().name(), json, bySchema, newest);
        }
    }
}
