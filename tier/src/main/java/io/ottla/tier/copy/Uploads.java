package io.ottla.tier.copy;

import io.ottla.tier.format.TierCodec;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.Queue;

/** Puts the objects of one round, and remembers their keys. Any thread. */
final class Uploads {
    private static final int ATTEMPTS = 3;

    private final ObjectStore store;
    private final ProgressListener progress;
    private final Queue<String> keys;

    /** Adds each key to {@code keys} before its object may exist. */
    Uploads(ObjectStore store, ProgressListener progress, Queue<String> keys) {
        this.store = store;
        this.progress = progress;
        this.keys = keys;
    }

    /** A connection that was reused may be dead, so one failure does not undo a round. */
    void put(String key, Content content) throws IOException {
        keys.add(key);
        for (int attempt = 1; ; attempt++) {
            progress.step();
            try {
                store.put(key, content);
                return;
            } catch (StoreException failure) {
                if (attempt == ATTEMPTS || failure.kind() == StoreException.Kind.REFUSED) {
                    throw failure;
                }
            }
        }
    }

    /** Puts a manifest, page or summary, and returns its bytes. */
    byte[] put(String key, Record value) throws IOException {
        byte[] bytes = TierCodec.encode(value);
        put(key, Content.of(bytes));
        return bytes;
    }
}
