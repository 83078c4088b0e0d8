package io.ottla.tier.work;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.tier.format.Keyring;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.PatientStore;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Hands out the store only if it is the one that the metadata names (safety rule T12). Any thread; every method may wait for the store. */
public final class StoreBinding {
    private final Function<Priority, ObjectStore> stores;
    private final Keys keys;
    private final Supplier<MetadataImage> image;
    private final IndexCache cache;
    private final Keyring keyring;
    private volatile Optional<String> found = Optional.empty();

    /** A binding to whatever the node's settings lead to. Long jobs repeat a failed request after a pause. */
    public StoreBinding(
            Function<Priority, ObjectStore> stores,
            PatientStore.Pause pause,
            Keys keys,
            Supplier<MetadataImage> image,
            IndexCache cache,
            Keyring keyring) {
        this.keyring = keyring;
        this.stores = priority -> switch (priority) {
            case UPLOAD, OPERATOR, DELETION -> new PatientStore(stores.apply(priority), pause);
            // Their callers repeat them, and report the first failure.
            case RELAY, REBUILD, READ, READ_AHEAD -> stores.apply(priority);
        };
        this.keys = keys;
        this.image = image;
        this.cache = cache;
    }

    /** Where the cluster's objects lie. */
    public Keys keys() {
        return keys;
    }

    /** For writing and deleting. It looks again each time, because a folder may have lost its mount. */
    public Indexes forChanges(Priority priority) throws IOException {
        String storeId = image.get()
                .tiers()
                .storeId()
                .orElseThrow(() -> new StoreException(
                        StoreException.Kind.UNAVAILABLE, "no node of the cluster has reached a store yet"));
        if (!finds(storeId, priority)) {
            throw foreign(storeId);
        }
        return new Indexes(stores.apply(priority), cache, keyring);
    }

    /** Work that writes or deletes. */
    interface Change<T> {
        T run(Indexes indexes) throws IOException;
    }

    /** Looks before and after the work. If the mount goes in between, the work has changed another folder and must not count. */
    <T> T change(Priority priority, Change<T> change) throws IOException {
        T result = change.run(forChanges(priority));
        forChanges(priority);
        return result;
    }

    /** For reading. It relies on the last look, because checksums reveal any other object. */
    public Indexes forReads(Priority priority) throws IOException {
        return found.isPresent() && found.equals(image.get().tiers().storeId())
                ? new Indexes(stores.apply(priority), cache, keyring)
                : forChanges(priority);
    }

    boolean finds(String storeId, Priority priority) throws IOException {
        try {
            stores.apply(priority).get(keys.store(storeId), OutputStream.nullOutputStream());
            found = Optional.of(storeId);
            return true;
        } catch (StoreException failure) {
            if (failure.kind() != StoreException.Kind.MISSING) {
                throw failure;
            }
            found = Optional.empty();
            return false;
        }
    }

    StoreException foreign(String storeId) {
        return new StoreException(
                StoreException.Kind.REFUSED,
                "ottla.tier.url does not lead to this cluster's store: the object " + keys.store(storeId)
                        + " is missing. Check the bucket, the prefix or the mount; all nodes need the same store."
                        + " If it is the right store and an expiry rule has taken that object, put any file there under its name");
    }

    /** Puts the object that lets the store become the cluster's. */
    void mark(String storeId) throws IOException {
        String text = "Ottla cluster " + keys.clusterId() + " keeps its tiered topics here. Do not delete this.\n";
        stores.apply(Priority.REBUILD).put(keys.store(storeId), Content.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Writes an object and deletes it. A look at the store's id does not show a key or a mount that may only read. */
    void tryWriting(int nodeId) throws IOException {
        ObjectStore store = stores.apply(Priority.REBUILD);
        store.put(keys.probe(nodeId), Content.of(new byte[1]));
        store.delete(keys.probe(nodeId));
    }

    /** Deletes the object of {@link #mark}, when another node's has been committed instead. */
    void unmark(String storeId) throws IOException {
        stores.apply(Priority.DELETION).delete(keys.store(storeId));
    }
}
