package org.apache.kafka.streams.state;

import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.utils.Bytes;

/** A byte store with versions. It takes plain values and returns timestamped ones. */
public interface VersionedBytesStore extends KeyValueStore<Bytes, byte[]>, TimestampedBytesStore {
    long put(Bytes key, byte[] value, long timestamp);

    byte[] get(Bytes key, long asOf);

    byte[] delete(Bytes key, long timestamp);

    /** A view for queries. At {@code READ_COMMITTED} it lacks the writes that wait in a cache or a transaction. */
    @Override
    default VersionedBytesStore readOnly(IsolationLevel level) {
        return this;
    }
}
