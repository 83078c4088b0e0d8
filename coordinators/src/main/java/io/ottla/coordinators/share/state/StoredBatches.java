package io.ottla.coordinators.share.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The batches of a stored state, which do not overlap. A change costs as much as its own batches. */
public final class StoredBatches {
    private final NavigableMap<Long, StateBatch> byFirstOffset = new TreeMap<>();
    private int needingLeader;

    /** These batches. */
    public StoredBatches(List<StateBatch> batches) {
        batches.forEach(this::put);
    }

    /** All of them, in order. */
    public List<StateBatch> list() {
        return List.copyOf(byFirstOffset.values());
    }

    int size() {
        return byFirstOffset.size();
    }

    /** Whether a record is leased or waits for its dead letter. */
    boolean needLeader() {
        return needingLeader > 0;
    }

    /** Drops the batches that begin below the change's start offset. Each changed batch replaces every batch that it overlaps. */
    public void apply(StoredState change) {
        remove(byFirstOffset.headMap(change.startOffset(), false));
        for (StateBatch batch : change.batches()) {
            var before = byFirstOffset.lowerEntry(batch.first());
            long from = before != null && before.getValue().last() >= batch.first() ? before.getKey() : batch.first();
            remove(byFirstOffset.subMap(from, true, batch.last(), true));
            put(batch);
        }
    }

    /** The change that turns these batches into those of a later state. Empty if it would leave a batch that the later state lacks. */
    Optional<StoredState> changeTo(StoredState later) {
        Iterator<StateBatch> olds =
                byFirstOffset.tailMap(later.startOffset(), true).values().iterator();
        StateBatch old = olds.hasNext() ? olds.next() : null;
        List<StateBatch> changed = new ArrayList<>();
        for (StateBatch batch : later.batches()) {
            boolean known = false;
            for (; old != null && old.first() <= batch.last(); old = olds.hasNext() ? olds.next() : null) {
                if (old.last() < batch.first()) {
                    return Optional.empty();
                }
                known |= old.equals(batch);
            }
            if (!known) {
                changed.add(batch);
            }
        }
        return old == null ? Optional.of(later.with(changed)) : Optional.empty();
    }

    private void put(StateBatch batch) {
        byFirstOffset.put(batch.first(), batch);
        needingLeader += needsLeader(batch) ? 1 : 0;
    }

    private void remove(NavigableMap<Long, StateBatch> some) {
        some.values().forEach(batch -> needingLeader -= needsLeader(batch) ? 1 : 0);
        some.clear();
    }

    private static boolean needsLeader(StateBatch batch) {
        return batch.state() == DeliveryState.ARCHIVING || batch.state() == DeliveryState.ACQUIRED;
    }
}
