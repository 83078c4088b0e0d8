package io.ottla.tier.read;

import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which objects of a manifest exist, from one listing of each folder. For one partition, and one thread. */
public final class Inventory {
    private static final int MAX_FAULTS = 20;

    private final ObjectStore store;
    private final Map<String, Map<String, Long>> folders = new HashMap<>();

    /** Lists nothing until it is asked. */
    public Inventory(ObjectStore store) {
        this.store = store;
    }

    /** The sizes of a partition folder's objects, by key. */
    public Map<String, Long> of(String folder) throws IOException {
        Map<String, Long> sizes = folders.get(folder);
        if (sizes == null) {
            Map<String, Long> listed = new HashMap<>();
            store.list(folder, object -> listed.put(object.key(), object.bytes()));
            folders.put(folder, listed);
            return listed;
        }
        return sizes;
    }

    /** The topic folders that it has listed so far. */
    public Set<String> topicFolders() {
        return folders.keySet().stream()
                .map(folder -> folder.substring(0, Math.max(0, folder.lastIndexOf('/'))))
                .collect(Collectors.toSet());
    }

    /** The first entries that lack an object or have the wrong size, in words. */
    public List<String> faults(Catalog catalog) throws IOException {
        List<String> faults = new ArrayList<>();
        catalog.visit(span -> true, entry -> {
            fault(entry).ifPresent(faults::add);
            return faults.size() < MAX_FAULTS;
        });
        return faults;
    }

    /** What is wrong with an entry's objects, in words. */
    public Optional<String> fault(Entry entry) throws IOException {
        if (entry.inline().isPresent()) {
            return Optional.empty();
        }
        String offsets = "offsets " + entry.firstOffset() + " to " + (entry.nextOffset() - 1);
        Map<String, Long> sizes = of(Keys.partitionOf(entry.stem()));
        long bytes = 0;
        boolean allListed = true;
        for (String key : entry.keys()) {
            Long size = sizes.get(key);
            if (size == null && !exists(key)) {
                return Optional.of(offsets + " lack the object " + key);
            }
            allListed &= size != null;
            bytes += size == null || key.equals(Keys.summary(entry.stem())) ? 0 : size;
        }
        return allListed && bytes != entry.bytes()
                ? Optional.of(offsets + " have " + bytes + " bytes in " + entry.stem() + ", and not " + entry.bytes())
                : Optional.empty();
    }

    /** A listing may lag. */
    private boolean exists(String key) throws IOException {
        try {
            store.get(key, 0, 1, OutputStream.nullOutputStream());
            return true;
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            return false;
        }
    }
}
