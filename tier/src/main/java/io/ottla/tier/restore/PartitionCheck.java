package io.ottla.tier.restore;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.copy.Sweep;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Summary;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Chunks;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Inventory;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;

/**
 * What a comparison of a partition's pointer with its objects has found.
 *
 * @param faults what is missing or damaged, in words; empty if all is well
 * @param unnamedObjects those that count no more, and wait for their deletion
 */
public record PartitionCheck(
        TopicIdPartition id, TierPointer pointer, List<String> faults, int unnamedObjects, long unnamedBytes) {
    private static final int ATTEMPTS = 3;
    private static final long LOAD_BYTES = 16 << 20;

    /**
     * Checks one partition. If rounds go on meanwhile and something is amiss, it checks again.
     *
     * @param committed the partition's pointer now
     * @param records whether to read all records too, and verify their checksums
     */
    public static PartitionCheck run(
            ObjectStore store, Keys keys, TopicIdPartition id, Supplier<TierPointer> committed, boolean records)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            Indexes indexes = new Indexes(store, new IndexCache(() -> 16 << 20));
            Sweep sweep = new Sweep(indexes, keys.partition(id), committed, () -> StoreHistory.Leader.UNKNOWN);
            List<String> faults = new ArrayList<>();
            sweep.history().objection(committed.get(), 0).ifPresent(faults::add);
            TierPointer pointer = committed.get();
            List<StoredObject> unnamed = List.of();
            try {
                if (pointer.manifest().isPresent()) {
                    faults.addAll(
                            faults(indexes, indexes.catalog(pointer.manifest().get()), records));
                }
                unnamed = sweep.unnamed();
            } catch (StoreException failure) {
                failure.rethrowUnlessOfObject();
                faults.add(String.valueOf(failure.getMessage()));
            }
            if (faults.isEmpty() || attempt == ATTEMPTS || committed.get().version() == pointer.version()) {
                long bytes = unnamed.stream().mapToLong(StoredObject::bytes).sum();
                return new PartitionCheck(id, pointer, faults, unnamed.size(), bytes);
            }
        }
    }

    private static List<String> faults(Indexes indexes, Catalog catalog, boolean records) throws IOException {
        List<String> faults = new Inventory(indexes.store()).faults(catalog);
        if (records && faults.isEmpty()) {
            catalog.visit(span -> true, entry -> readAll(indexes, entry));
        }
        return faults;
    }

    /** Verifies all records of an entry. Returns true, or throws. */
    static boolean readAll(Indexes indexes, Entry entry) throws IOException {
        Summary summary = indexes.summary(entry);
        for (int index = 0; index < summary.chunks().size(); ) {
            Chunks chunks = Chunks.of(entry, summary, index, LOAD_BYTES, Long.MAX_VALUE);
            chunks.copy(indexes.store(), OutputStream.nullOutputStream());
            index += chunks.ranges().size();
        }
        return true;
    }
}
