package io.ottla.tier.copy;

import io.ottla.tier.format.TierCodec;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Queue;

/** Puts the objects of one round, and remembers their keys. Any thread. */
final class Uploads {
    private final ObjectStore store;
    private final ProgressListener progress;
    private final Queue<String> keys;
    private final KeptUploads kept;

    /** Adds each key to {@code keys} before its object may exist. */
    Uploads(ObjectStore store, ProgressListener progress, Queue<String> keys, KeptUploads kept) {
        this.store = store;
        this.progress = progress;
        this.keys = keys;
        this.kept = kept;
    }

    /** Puts a piece or a summary, unless a failed round has done so. */
    void putOnce(String key, Content content) throws IOException {
        begin(key);
        if (!kept.isFinished(key) || !isStored(key, content.length())) {
            store.put(key, new Watched(content, progress));
            kept.finished(key);
        }
    }

    /** Puts a manifest or a page, and returns its bytes. */
    byte[] put(String key, Record value) throws IOException {
        byte[] bytes = TierCodec.encode(value);
        begin(key);
        store.put(key, new Watched(Content.of(bytes), progress));
        return bytes;
    }

    private void begin(String key) throws ProgressListener.Voided {
        keys.add(key);
        progress.step();
    }

    /** The failed round may have written to a folder that had lost its mount (safety rule T12). */
    private boolean isStored(String key, long length) throws IOException {
        try {
            store.get(key, length - 1, 1, OutputStream.nullOutputStream());
            return true;
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            return false;
        }
    }

    /** An upload on a slow link takes minutes. Meanwhile it shows that it moves, and ends if nobody wants it any more. */
    private record Watched(Content content, ProgressListener progress) implements Content {
        @Override
        public long length() {
            return content.length();
        }

        @Override
        public void waiting() throws IOException {
            progress.step();
        }

        @Override
        public InputStream open() throws IOException {
            return new FilterInputStream(content.open()) {
                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    progress.step();
                    return in.read(target, offset, length);
                }
            };
        }
    }
}
