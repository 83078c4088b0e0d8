package io.ottla.storage;

import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.SegmentGoneException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks up the aborted transactions for a read_committed reader in the transaction indexes of a view. Any thread. */
record AbortedLookup(LogView view) {
    /** See {@link LogView#abortedTransactions(long, long)}. */
    Optional<List<AbortedTransaction>> between(long from, long to) {
        for (Hole hole : view.holes()) {
            if (hole instanceof Hole.MissingRange missing
                    && missing.undecidedFrom() < hole.from()
                    && from < hole.from()
                    && to > missing.undecidedFrom()) {
                throw new DamagedLogException(hole);
            }
        }
        try {
            List<AbortedTransaction> found = findAborted(from, to);
            return view.isOutdated() ? Optional.empty() : Optional.of(found);
        } catch (SegmentGoneException gone) {
            return Optional.empty();
        } catch (IOException failure) {
            if (view.isOutdated()) {
                return Optional.empty();
            }
            throw view.failed("reading aborted transactions from " + from + " to " + to, failure);
        }
    }

    /** See {@link LogView#abortedTransactions(long, LogSlice, long)}. */
    Optional<List<AbortedTransaction>> ofSlice(long from, LogSlice slice, long maxOffsetExclusive) {
        List<AbortedTransaction> loaded = slice.abortedInTier();
        if (loaded != null) {
            long end = loaded.isEmpty() ? from : Math.min(maxOffsetExclusive, boundAbove(slice, Long.MAX_VALUE));
            return Optional.of(loaded.stream()
                    .filter(transaction -> transaction.lastOffset() >= from && transaction.firstOffset() < end)
                    .toList());
        }
        // Finding the slice's end reads the offset index, so it is skipped in a log without holes or aborts.
        long to = !view.holes().isEmpty() || hasAbortedTransactionsFrom(from)
                ? Math.min(maxOffsetExclusive, endOf(slice))
                : maxOffsetExclusive;
        return between(from, to);
    }

    private boolean hasAbortedTransactionsFrom(long offset) {
        for (int index = view.floorIndex(offset); index < view.segmentCount(); index++) {
            if (view.segment(index).hasAbortedTransactions()) {
                return true;
            }
        }
        return false;
    }

    private long endOf(LogSlice slice) {
        return boundAbove(slice, view.nextOffset(view.floorIndex(slice.segmentBaseOffset())));
    }

    private long boundAbove(LogSlice slice, long next) {
        try {
            return Math.min(next, slice.boundAbove());
        } catch (IOException failure) {
            if (view.isOutdated()) {
                return next;
            }
            throw view.failed("looking for the end of a slice", failure);
        }
    }

    private List<AbortedTransaction> findAborted(long from, long to) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        for (int index = view.floorIndex(from); index < view.segmentCount(); index++) {
            for (AbortedTransaction transaction : view.segment(index).abortedTransactions()) {
                if (transaction.lastOffset() >= from && transaction.firstOffset() < to) {
                    found.add(transaction);
                }
                if (transaction.lastStableOffset() >= to) {
                    return found;
                }
            }
        }
        return found;
    }
}
