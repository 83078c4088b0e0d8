package io.ottla.tier.copy;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The objects that a sweep must leave: those of the committed manifest, and those of its rivals. A rival is a manifest of another term
 * with records that the committed one does not name. A former leader has failed to commit it, or a copy of the cluster has committed
 * it, and nothing in the store tells which (safety rule R12).
 */
final class Named {
    private final List<String> rivals = new ArrayList<>();
    /** The random parts of the stamps, sorted. Two equal ones could only make an object stay. */
    private long[] stamps = new long[0];

    private Named() {}

    static Named by(Indexes indexes, TierPointer pointer, StoreHistory history) throws IOException {
        Named named = new Named();
        if (pointer.manifest().isEmpty()) {
            return named;
        }
        Catalog own = indexes.catalog(pointer.manifest().get());
        long oldest = named.add(pointer.manifest().get().key(), own, 0);
        if (own.manifest().topic().backup().isPresent()) {
            // A backup is never the only copy, and its leader makes it anew if it is damaged.
            return named;
        }
        Named committed = new Named();
        committed.stamps = named.stamps;
        // Switching off and a mirror's cut give up what older manifests name.
        long leastVersion = pointer.history() == 0 ? 0 : oldest;
        for (StoreHistory.Listed other : history.ofOtherTerms()
                .filter(one -> one.version() >= leastVersion)
                .toList()) {
            try {
                Catalog catalog = Indexes.uncached(indexes.store()).catalog(other.key());
                if (committed.lacksRecordsOf(catalog, pointer.start())) {
                    named.add(other.key(), catalog, pointer.start());
                    named.rivals.add(other.key());
                }
            } catch (StoreException failure) {
                // No cluster can read through a manifest that is gone or damaged.
                failure.rethrowUnlessOfObject();
            }
        }
        return named;
    }

    boolean has(Stamp stamp) {
        return Arrays.binarySearch(stamps, stamp.random()) >= 0;
    }

    List<String> rivals() {
        return rivals;
    }

    private boolean lacksRecordsOf(Catalog other, long start) throws IOException {
        boolean[] lacks = {false};
        other.visit(span -> span.nextOffset() > start, entry -> {
            lacks[0] = Stamp.of(entry.stem()).filter(this::has).isEmpty();
            return !lacks[0];
        });
        return lacks[0];
    }

    /** Adds a manifest with its records from an offset on. Returns the least version among these objects. */
    private long add(String manifest, Catalog catalog, long start) throws IOException {
        LongStream.Builder more = LongStream.builder();
        LongSummaryStatistics versions = new LongSummaryStatistics();
        Consumer<String> name = key -> Stamp.of(key).ifPresent(stamp -> {
            more.add(stamp.random());
            versions.accept(stamp.version());
        });
        name.accept(manifest);
        catalog.manifest().pages().forEach(page -> name.accept(page.key()));
        catalog.visit(span -> span.nextOffset() > start, entry -> {
            name.accept(entry.stem());
            return true;
        });
        stamps = LongStream.concat(Arrays.stream(stamps), more.build()).sorted().toArray();
        return versions.getMin();
    }
}
