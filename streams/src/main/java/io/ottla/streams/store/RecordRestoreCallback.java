package io.ottla.streams.store;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.processor.BatchingStateRestoreCallback;
import org.apache.kafka.streams.processor.StateRestoreCallback;
import org.jspecify.annotations.Nullable;

/** A restore callback that also needs the timestamp and headers of the changelog record. */
public interface RecordRestoreCallback extends StateRestoreCallback {
    /** Applies one changelog record. */
    void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers);

    @Override
    default void restore(byte[] key, byte @Nullable [] value) {
        restore(key, value, ValueFormat.NO_TIMESTAMP, new RecordHeaders());
    }

    /** Runs several calls of {@link #restore}. Their writes may become visible only at the end. */
    default void together(Runnable restores) {
        restores.run();
    }

    /** Adapts a callback of any kind. */
    static RecordRestoreCallback of(StateRestoreCallback callback) {
        if (callback instanceof RecordRestoreCallback whole) {
            return whole;
        }
        return callback instanceof BatchingStateRestoreCallback batching
                ? new RestoreBatches(batching)
                : (key, value, timestamp, headers) -> callback.restore(key, value);
    }
}
