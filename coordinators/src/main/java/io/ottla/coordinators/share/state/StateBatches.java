package io.ottla.coordinators.share.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Combines stored and newly written states. For each offset, the state that has come further wins. The order of writes therefore does
 * not matter, and a late or repeated write undoes no acknowledgement.
 */
final class StateBatches {
    private static final Comparator<StateBatch> PROGRESS = Comparator.<StateBatch>comparingInt(
                    batch -> batch.state().progress())
            .thenComparingInt(StateBatch::deliveryCount)
            .thenComparing(StateBatch::state);

    private StateBatches() {}

    /** The states from the start offset on: sorted, without overlaps, and with equal neighbours joined. */
    static List<StateBatch> combine(List<StateBatch> stored, List<StateBatch> written, long startOffset) {
        PriorityQueue<StateBatch> coming = new PriorityQueue<>(Comparator.comparingLong(StateBatch::first));
        coming.addAll(stored);
        coming.addAll(written);
        PriorityQueue<StateBatch> begun = new PriorityQueue<>(PROGRESS.reversed());
        List<StateBatch> combined = new ArrayList<>();
        long offset = startOffset;
        while (!coming.isEmpty() || !begun.isEmpty()) {
            long nextBegin =
                    coming.isEmpty() ? Long.MAX_VALUE : coming.element().first();
            if (nextBegin <= offset && !coming.isEmpty()) {
                begun.add(coming.remove());
            } else if (begun.isEmpty()) {
                offset = nextBegin;
            } else if (begun.element().last() < offset) {
                begun.remove();
            } else {
                long last = Math.min(begun.element().last(), nextBegin - 1);
                append(combined, begun.element().between(offset, last));
                offset = last + 1;
            }
        }
        return List.copyOf(combined);
    }

    private static void append(List<StateBatch> batches, StateBatch next) {
        int end = batches.size() - 1;
        StateBatch previous = end < 0 ? null : batches.get(end);
        if (previous != null && previous.last() + 1 == next.first() && PROGRESS.compare(previous, next) == 0) {
            batches.set(end, previous.between(previous.first(), next.last()));
        } else {
            batches.add(next);
        }
    }
}
