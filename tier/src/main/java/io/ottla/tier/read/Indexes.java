package io.ottla.tier.read;

import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.Handover;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keyring;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Page;
import io.ottla.tier.format.PageName;
import io.ottla.tier.format.Summary;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Loads and verifies manifests, pages and summaries. Every method may wait for the store. */
public final class Indexes {
    /** More than the summary of a partition with all the producers that a log keeps. */
    private static final int MAX_OBJECT_BYTES = 64 << 20;

    private final ObjectStore store;
    private final IndexCache cache;
    private final Keyring keys;

    /** Reads through this cache, and decrypts nothing. */
    public Indexes(ObjectStore store, IndexCache cache) {
        this(store, cache, Keyring.NONE);
    }

    /** Reads through this cache, and decrypts records with these keys. */
    public Indexes(ObjectStore store, IndexCache cache, Keyring keys) {
        this.keys = keys;
        this.store = store;
        this.cache = cache;
    }

    /** Reads the store itself, as a check must. */
    public static Indexes uncached(ObjectStore store) {
        return new Indexes(store, new IndexCache(() -> 0));
    }

    /** The store that it reads. */
    public ObjectStore store() {
        return store;
    }

    /** Those that decrypt the records. */
    public Keyring keys() {
        return keys;
    }

    /** The entries of a committed manifest. */
    public Catalog catalog(ManifestName name) throws IOException {
        return new Catalog(name, cached(name.key(), name.checksum(), Manifest.class), this);
    }

    /** The entries of a manifest that was found by listing. */
    public Catalog catalog(String key) throws IOException {
        byte[] bytes = bytes(key);
        return catalog(key, bytes, TierCodec.decode(key, bytes, OptionalInt.empty(), Manifest.class));
    }

    /** The entries of a manifest that has these bytes in the store. */
    public Catalog catalog(String key, byte[] bytes, Manifest manifest) {
        cache.add(key, manifest, bytes.length);
        ManifestName name = new ManifestName(
                key,
                TierCodec.checksum(bytes),
                manifest.start(),
                manifest.topic().hash());
        return new Catalog(name, manifest, this);
    }

    /** The entries of a page. */
    public List<Entry> page(PageName name) throws IOException {
        return cached(name.key(), name.checksum(), Page.class).entries();
    }

    /** An entry's summary without its producers, which readers do not need. */
    public Summary summary(Entry entry) throws IOException {
        String key = Keys.summary(entry.stem());
        Optional<Summary> known = cache.find(key, Summary.class);
        if (known.isPresent()) {
            return known.get();
        }
        byte[] bytes = entry.inline().isPresent() ? entry.inline().get().summary() : bytes(key);
        Summary whole = TierCodec.decode(key, bytes, OptionalInt.of(entry.checksum()), Summary.class);
        Summary index = new Summary(
                whole.chunks(),
                whole.aborted(),
                new byte[0],
                whole.salt(),
                whole.arrivals(),
                whole.keyId(),
                whole.epochs());
        cache.add(key, index, bytes.length - whole.producers().length);
        return index;
    }

    /** What a replica needs to go on from the first end of an entry that is at or above this offset (safety rule T9). */
    public Handover handover(TierPointer pointer, long leastOffset) throws IOException {
        Catalog catalog = catalog(pointer.manifest().orElseThrow());
        Entry entry = catalog.entryOf(Math.max(pointer.start(), leastOffset - 1));
        String key = Keys.summary(entry.stem());
        Summary summary = TierCodec.decode(key, bytes(key), OptionalInt.of(entry.checksum()), Summary.class);
        return new Handover(
                entry.nextOffset(),
                catalog.manifest().epochs(),
                ByteBuffer.wrap(summary.producers()),
                summary.aborted());
    }

    /** What was taken over of a topic's folder. Empty if nothing was, or if version 0.2.0 has taken the whole folder. */
    public Optional<TakeOver> takeOver(String topicFolder) throws IOException {
        String key = Keys.takeOver(topicFolder);
        try {
            return Optional.of(TierCodec.decode(key, bytes(key), OptionalInt.empty(), TakeOver.class));
        } catch (StoreException failure) {
            if (failure.kind() != StoreException.Kind.MISSING) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** Why this cluster must change nothing in the folder of one of its topics: another has taken it over (safety rule D2). */
    public Optional<String> otherOwner(String topicFolder) throws IOException {
        return takeOver(topicFolder)
                .map(taken -> taken.owner().map(id -> "the cluster " + id).orElse("another cluster")
                        + " has taken this topic's objects over, so this cluster writes and deletes none."
                        + " Stop this cluster. If the other one is gone and has deleted nothing, delete "
                        + Keys.takeOver(topicFolder));
    }

    /** Why this cluster must delete nothing in the folders that a topic has taken over: another owns one of them now (safety rule D2). */
    public Optional<String> otherOwner(String clusterId, List<String> adopted) throws IOException {
        for (String folder : adopted) {
            Optional<String> rival = takeOver(folder).flatMap(taken -> taken.rivalOf(clusterId, adopted));
            if (rival.isPresent()) {
                return Optional.of("the cluster " + rival.get() + " has taken the folder " + folder
                        + " over too, and may delete its records. This cluster deletes none of them");
            }
        }
        return Optional.empty();
    }

    private <T extends Record> T cached(String key, int checksum, Class<T> type) throws IOException {
        Optional<T> known = cache.find(key, type);
        if (known.isPresent()) {
            return known.get();
        }
        byte[] bytes = bytes(key);
        T value = TierCodec.decode(key, bytes, OptionalInt.of(checksum), type);
        cache.add(key, value, bytes.length);
        return value;
    }

    /** The whole of a small object. */
    public byte[] bytes(String key) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.get(key, new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] more, int offset, int length) throws IOException {
                if (length > MAX_OBJECT_BYTES - bytes.size()) {
                    throw new StoreException(StoreException.Kind.DAMAGED, "the object " + key + " is too large");
                }
                bytes.write(more, offset, length);
            }
        });
        return bytes.toByteArray();
    }
}
