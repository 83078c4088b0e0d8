package io.ottla.streams.store;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.BatchingStateRestoreCallback;
import org.jspecify.annotations.Nullable;

/** Gives a callback that takes batches the records of each fetch in one call. */
final class RestoreBatches implements RecordRestoreCallback {
    private final BatchingStateRestoreCallback callback;
    private @Nullable List<KeyValue<byte[], byte[]>> collected;

    RestoreBatches(BatchingStateRestoreCallback callback) {
        this.callback = callback;
    }

    @Override
    public void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers) {
        if (collected == null) {
            callback.restoreAll(List.of(KeyValue.pair(key, value)));
        } else {
            collected.add(KeyValue.pair(key, value));
        }
    }

    @Override
    public void together(Runnable restores) {
        List<KeyValue<byte[], byte[]>> batch = new ArrayList<>();
        collected = batch;
        try {
            restores.run();
        } finally {
            collected = null;
        }
        if (!batch.isEmpty()) {
            callback.restoreAll(batch);
        }
    }
}
