package io.ottla.tier.copy;

import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Empties the folders of deleted topics. */
public final class Purge {
    private static final Logger LOG = LoggerFactory.getLogger(Purge.class);
    private static final int KEYS_AT_ONCE = 50_000;

    private final ObjectStore store;

    /** Deletes from this store. */
    public Purge(ObjectStore store) {
        this.store = store;
    }

    /** Marks the folders of a topic whose deletion is committed, and deletes what it owns in them. Returns the bytes deleted. */
    public long ofTopic(List<String> folders) throws IOException {
        for (String folder : folders) {
            if (!holdsAnotherManifest(folder)) {
                store.put(Keys.deleted(folder), Content.of("deleted\n".getBytes(StandardCharsets.UTF_8)));
            }
        }
        long bytes = 0;
        for (String folder : folders) {
            bytes += empty(folder);
        }
        return bytes;
    }

    /**
     * Deletes what rounds have put after their topic's deletion, and the old markers of empty folders. Folders without the marker stay.
     * Returns the bytes deleted.
     *
     * @param known whether the metadata has a topic or its tombstone; asked after the listing
     * @param keepMs how long a marker stays; negative for ever
     */
    public long ofLateWrites(Keys keys, Predicate<Uuid> known, Instant now, long keepMs) throws IOException {
        long bytes = 0;
        for (String name : store.folders(keys.clusterId())) {
            Optional<String> folder = Keys.topicId(name).filter(known.negate()).map(keys::topic);
            if (folder.isPresent() && isMarked(store, folder.get())) {
                bytes += empty(folder.get());
                ageMarker(folder.get(), now, keepMs);
            }
        }
        return bytes;
    }

    /** The first sweep notes its time in a key, because no object may change (safety rule T3). A later one deletes the note and the marker. */
    private void ageMarker(String folder, Instant now, long keepMs) throws IOException {
        Map<String, Long> notes = new HashMap<>();
        LongAdder others = new LongAdder();
        store.list(
                folder,
                object -> Keys.sweptAtMs(folder, object.key())
                        .ifPresentOrElse(ms -> notes.put(object.key(), ms), others::increment));
        if (keepMs < 0 || others.sum() != 1) {
            return;
        }
        if (notes.isEmpty()) {
            store.put(Keys.swept(folder, now.toEpochMilli()), Content.of("swept\n".getBytes(StandardCharsets.UTF_8)));
        } else if (now.toEpochMilli() - Collections.max(notes.values()) >= keepMs) {
            // The marker goes last: no sweep would look at a note without it.
            for (String note : notes.keySet()) {
                store.delete(note);
            }
            store.delete(Keys.deleted(folder));
        }
    }

    /** Whether a topic's folder has the marker of its deletion. */
    public static boolean isMarked(ObjectStore store, String topicFolder) throws IOException {
        try {
            store.get(Keys.deleted(topicFolder), OutputStream.nullOutputStream());
            return true;
        } catch (StoreException failure) {
            if (failure.kind() != StoreException.Kind.MISSING) {
                throw failure;
            }
            return false;
        }
    }

    /** Whether a folder that was taken over has a later manifest. That can still be restored, unless the folder is marked. */
    public boolean holdsAnotherManifest(String folder) throws IOException {
        Optional<TakeOver> taken = Indexes.uncached(store).takeOver(folder);
        LongAdder others = new LongAdder();
        if (taken.isPresent()) {
            store.list(folder, object -> {
                if (Keys.manifestStamp(object.key()).isPresent() && !taken.get().covers(object.key())) {
                    others.increment();
                }
            });
        }
        return others.sum() > 0;
    }

    private long empty(String folder) throws IOException {
        Optional<TakeOver> taken = Indexes.uncached(store).takeOver(folder);
        Set<String> markers = Set.of(Keys.deleted(folder), Keys.takeOver(folder));
        LongAdder kept = new LongAdder();
        long bytes = 0;
        List<StoredObject> some = new ArrayList<>();
        do {
            some.clear();
            kept.reset();
            store.list(folder, object -> {
                if (markers.contains(object.key())
                        || Keys.sweptAtMs(folder, object.key()).isPresent()) {
                    return;
                }
                if (taken.isPresent() && !taken.get().covers(object.key()) && !Retirement.isKey(object.key())) {
                    kept.increment();
                } else if (some.size() < KEYS_AT_ONCE) {
                    some.add(object);
                }
            });
            store.deleteAll(some.stream().map(StoredObject::key).toList());
            bytes += some.stream().mapToLong(StoredObject::bytes).sum();
        } while (some.size() == KEYS_AT_ONCE);
        if (kept.sum() > 0) {
            LOG.warn(
                    "{}: {} objects of the deleted topic stay in the store, because its restore did not take them over;"
                            + " delete the folder when nothing needs them",
                    folder,
                    kept.sum());
        } else if (taken.isPresent()) {
            store.delete(Keys.takeOver(folder));
        }
        return bytes;
    }
}
