package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.StateBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The records between a share partition's start offset and the last one that was delivered. The start offset moves over every record at
 * the head that is acknowledged or archived.
 */
final class InFlight {
    /** By first offset. The runs cover the offsets from {@link #start} to {@link #end} without a gap. */
    private final NavigableMap<Long, Run> runs = new TreeMap<>();

    private long start;
    private long end;

    /** The records as they were stored. Whatever was held then is available. */
    InFlight(long startOffset, List<StateBatch> batches) {
        this.start = startOffset;
        this.end = startOffset;
        for (StateBatch batch : batches) {
            int size = batch.state() == DeliveryState.AVAILABLE
                    ? (int) Math.min(Integer.MAX_VALUE, batch.last() - batch.first() + 1)
                    : 0;
            DeliveryState state = batch.state() == DeliveryState.ACQUIRED ? DeliveryState.AVAILABLE : batch.state();
            change(batch.first(), batch.last(), unused -> Standing.of(state, batch.deliveryCount(), size));
        }
    }

    long start() {
        return start;
    }

    /** The first offset that was never delivered. */
    long end() {
        return end;
    }

    /** All runs in order; a view. */
    Collection<Run> runs() {
        return runs.values();
    }

    /** The runs that overlap these offsets, in order and uncut; a view. */
    Collection<Run> overlapping(long first, long last) {
        if (first >= end || last < start) {
            return List.of();
        }
        return runs.subMap(runs.floorKey(Math.max(first, start)), true, last, true)
                .values();
    }

    /** The first offset that may be delivered, if the log has it; -1 if there is no room for new records. */
    long next(int maxInFlight) {
        for (Run run : runs.values()) {
            if (run.state() == DeliveryState.AVAILABLE) {
                return run.first();
            }
        }
        return end - start < maxInFlight ? end : -1;
    }

    /** Changes the standing of these offsets. Those below the start offset are ignored, and those beyond the end are new. */
    void change(long first, long last, UnaryOperator<Standing> change) {
        long from = Math.max(first, start);
        if (from > last) {
            return;
        }
        if (last >= end) {
            runs.put(end, new Run(end, last, Standing.NEW));
            end = last + 1;
        }
        splitAt(from);
        splitAt(last + 1);
        runs.subMap(from, true, last, true)
                .replaceAll((offset, run) -> new Run(run.first(), run.last(), change.apply(run.standing())));
        join(from, last + 1);
        while (!runs.isEmpty() && runs.firstEntry().getValue().state().isFinal()) {
            start = runs.pollFirstEntry().getValue().last() + 1;
        }
    }

    /** Changes every record that passes the test, and returns how many did. */
    long changeAll(Predicate<Standing> which, UnaryOperator<Standing> change) {
        List<Run> found =
                runs.values().stream().filter(run -> which.test(run.standing())).toList();
        found.forEach(run -> change(run.first(), run.last(), change));
        return found.stream().mapToLong(Run::size).sum();
    }

    private void splitAt(long offset) {
        Map.Entry<Long, Run> floor = runs.lowerEntry(offset);
        if (floor != null && floor.getValue().last() >= offset) {
            Run run = floor.getValue();
            runs.put(run.first(), run.within(run.first(), offset - 1));
            runs.put(offset, run.within(offset, run.last()));
        }
    }

    private void join(long from, long to) {
        Run previous = null;
        for (Run run : List.copyOf(overlapping(from - 1, to))) {
            if (previous != null && previous.standing().equals(run.standing())) {
                runs.remove(run.first());
                previous = new Run(previous.first(), run.last(), run.standing());
                runs.put(previous.first(), previous);
            } else {
                previous = run;
            }
        }
    }

    /** What a later leader needs. A record that is held is stored as it was before this delivery. */
    List<StateBatch> toStore() {
        List<StateBatch> batches = new ArrayList<>(runs.size());
        for (Run run : runs.values()) {
            boolean held = run.state() == DeliveryState.ACQUIRED;
            int count = run.standing().deliveryCount() - (held ? 1 : 0);
            DeliveryState state = held ? DeliveryState.AVAILABLE : run.state();
            if (state != DeliveryState.AVAILABLE || count > 0) {
                batches.add(new StateBatch(run.first(), run.last(), state, count));
            }
        }
        return batches;
    }
}
