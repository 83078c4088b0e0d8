package io.ottla.tier.restore;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Inventory;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What it means for a restored partition to own the objects of the partition that it was restored from (safety rule R12).
 *
 * @param expiredBytes of the records below its log start, which a take-over deletes
 * @param unrestored the first offset above that start whose record it does not have, and the store has intact
 */
public record Inheritance(long expiredBytes, OptionalLong unrestored) {
    /** Compares the two manifests. */
    public static Inheritance of(ObjectStore store, TierPointer own, TierPointer old) throws IOException {
        Indexes indexes = new Indexes(store, new IndexCache(() -> 16 << 20));
        Set<String> stems = new HashSet<>();
        if (own.manifest().isPresent()) {
            indexes.catalog(own.manifest().get())
                    .visit(span -> span.firstOffset() < old.end(), entry -> stems.add(entry.stem()));
        }
        Inventory inventory = new Inventory(store);
        AtomicLong expired = new AtomicLong();
        AtomicLong unrestored = new AtomicLong(-1);
        if (old.manifest().isPresent()) {
            indexes.catalog(old.manifest().get()).visit(span -> true, entry -> {
                if (entry.nextOffset() <= own.start()) {
                    expired.addAndGet(entry.bytes());
                } else if (!stems.contains(entry.stem())
                        && inventory.fault(entry).isEmpty()) {
                    unrestored.set(entry.firstOffset());
                }
                return unrestored.get() < 0;
            });
        }
        return new Inheritance(
                expired.get(), unrestored.get() < 0 ? OptionalLong.empty() : OptionalLong.of(unrestored.get()));
    }
}
