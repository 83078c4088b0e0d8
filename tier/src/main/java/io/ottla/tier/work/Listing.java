package io.ottla.tier.work;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.Adoption;
import io.ottla.storage.LogView;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Comparison;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.Optional;

/** What a leader has found out about its partition's folder (safety rule T13). */
record Listing(StoreHistory history, Optional<Listing.Ahead> compared) {
    /**
     * The newest manifest of a store that is ahead of the metadata.
     *
     * @param end the first offset that it lacks
     * @param lostFrom the first offset of the leader's log that its adoption would drop, or {@link Adoption#NOTHING_LOST}
     * @param hasMore whether it has records that the leader's log lacks
     */
    record Ahead(String manifest, long end, long lostFrom, boolean hasMore) {
        long droppedRecords(LogView log) {
            return Math.max(0, log.logEndOffset() - lostFrom);
        }
    }

    /** Why the leader must write and delete nothing. A forgotten commit is no reason if the log has its records. */
    Optional<String> objection(Situation now) {
        return history.objection(now.pointer(), now.localStart())
                .or(() -> ahead(now).filter(Ahead::hasMore).map(one -> history.ahead(now.pointer())));
    }

    /** The comparison, until the metadata has caught up with it. */
    Optional<Ahead> ahead(Situation now) {
        return compared.filter(one -> history.newestVersion() > now.pointer().version());
    }

    /** Compares the log with a store that is ahead, unless an earlier listing has done so. Waits for the store. */
    static Listing of(Indexes indexes, StoreHistory history, Situation now, Optional<Listing> earlier)
            throws IOException {
        TierPointer pointer = now.pointer();
        if (history.newestVersion() <= pointer.version()
                || history.otherOwner().isPresent()
                || (history.objection(pointer, now.localStart()).isEmpty() && !history.mayBeForgotten(pointer))
                || now.log().isEmpty()) {
            return new Listing(history, Optional.empty());
        }
        String key = history.newest().orElseThrow().key();
        Optional<Ahead> known =
                earlier.flatMap(Listing::compared).filter(one -> one.manifest().equals(key));
        try {
            return new Listing(
                    history,
                    known.isPresent()
                            ? known
                            : Optional.of(compare(
                                    indexes, key, pointer, now.log().get().view())));
        } catch (StoreException failure) {
            if (StoreKeeper.isOfWholeStore(failure)) {
                throw failure;
            }
            // An objection stands, and a check or a restore names the damage.
            return new Listing(history, Optional.empty());
        }
    }

    private static Ahead compare(Indexes indexes, String key, TierPointer pointer, LogView log) throws IOException {
        Catalog catalog = indexes.catalog(key);
        TierPointer adopted = pointer.adopted(catalog.pointer());
        Adoption adoption = Adoption.NONE.moved(pointer, adopted, log);
        if (adoption.unverified()) {
            adoption = adoption.compared(new Comparison(catalog, log).firstDifference());
        }
        // Records may come in until the leader hears of this.
        boolean isShort = log.logEndOffset() < adopted.next();
        long lateFrom = isShort ? log.logEndOffset() : Adoption.NOTHING_LOST;
        return new Ahead(key, adopted.next(), Math.min(adoption.lostFrom(), lateFrom), isShort || adoption.differs());
    }
}
