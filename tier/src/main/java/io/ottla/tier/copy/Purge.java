package io.ottla.tier.copy;

import io.ottla.tier.format.Keys;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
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
    private static final String MARKER = "deleted at ";

    private final ObjectStore store;

    /** Deletes from this store. */
    public Purge(ObjectStore store) {
        this.store = store;
    }

    /** Marks the folders of a topic whose deletion is committed, and deletes what it owns in them. Returns the bytes deleted. */
    public long ofTopic(List<String> folders, Instant now) throws IOException {
        for (String folder : folders) {
            if (!holdsAnotherManifest(folder)) {
                mark(folder, now);
            }
        }
        long bytes = 0;
        for (String folder : folders) {
            bytes += empty(folder);
        }
        return bytes;
    }

    private void mark(String folder, Instant now) throws IOException {
        store.put(Keys.deleted(folder), Content.of((MARKER + now + "\n").getBytes(StandardCharsets.UTF_8)));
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
            Optional<String> marker = folder.isPresent() ? marker(store, folder.get()) : Optional.empty();
            if (marker.isEmpty()) {
                continue;
            }
            bytes += empty(folder.get());
            Optional<Instant> marked = timeOf(marker.get());
            if (marked.isEmpty()) {
                mark(folder.get(), now);
            } else if (keepMs >= 0
                    && marked.get().until(now, ChronoUnit.MILLIS) >= keepMs
                    && holdsOneObject(folder.get())) {
                store.delete(Keys.deleted(folder.get()));
            }
        }
        return bytes;
    }

    /** Empty for the marker of version 0.2.0, which has no time. */
    private static Optional<Instant> timeOf(String marker) {
        try {
            return Optional.of(Instant.parse(marker.replace(MARKER, "").strip()));
        } catch (DateTimeParseException noTime) {
            return Optional.empty();
        }
    }

    private boolean holdsOneObject(String folder) throws IOException {
        LongAdder objects = new LongAdder();
        store.list(folder, object -> objects.increment());
        return objects.sum() == 1;
    }

    /** Whether a topic's folder has the marker of its deletion. */
    public static boolean isMarked(ObjectStore store, String topicFolder) throws IOException {
        return marker(store, topicFolder).isPresent();
    }

    private static Optional<String> marker(ObjectStore store, String topicFolder) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            store.get(Keys.deleted(topicFolder), text);
            return Optional.of(text.toString(StandardCharsets.UTF_8));
        } catch (StoreException failure) {
            if (failure.kind() != StoreException.Kind.MISSING) {
                throw failure;
            }
            return Optional.empty();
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
                if (markers.contains(object.key())) {
                    return;
                }
                if (taken.isPresent() && !taken.get().covers(object.key())) {
                    kept.increment();
                } else if (some.size() < KEYS_AT_ONCE) {
                    some.add(object);
                }
            });
            for (StoredObject object : some) {
                store.delete(object.key());
                bytes += object.bytes();
            }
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
