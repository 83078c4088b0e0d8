package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Drops;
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
    private Drops drops;
    private long nextEndMs = Long.MAX_VALUE;

    /** No record yet. */
    InFlight(long startOffset, Drops drops) {
        this.start = startOffset;
        this.end = startOffset;
        this.drops = drops;
    }

    Drops drops() {
        return drops;
    }

    /** When a lock, a lease or a delay ends at the earliest, steady clock. */
    long nextEndMs() {
        return nextEndMs;
    }

    /** Where one record stands. */
    Standing at(long offset) {
        return overlapping(offset, offset).stream()
                .findFirst()
                .map(Run::standing)
                .orElse(offset < start ? Standing.FINISHED : Standing.NEW);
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
        if (runs.isEmpty() || first >= end || last < start) {
            return List.of();
        }
        return runs.subMap(runs.floorKey(Math.max(first, start)), true, last, true)
                .values();
    }

    /** The first offset from this one on that may be delivered, if the log has it; -1 if there is none, or no room for new records. */
    long next(DeliveryRules rules, Predicate<Standing> wanted, long from) {
        for (Run run : overlapping(from, end)) {
            if (wanted.test(run.standing())) {
                return Math.max(from, run.first());
            }
        }
        return end >= from && DeliveryTally.of(this).room(rules) > 0 ? end : -1;
    }

    /** Changes the standing of these offsets. Those below the start offset are ignored, and those beyond the end are new. */
    void change(long first, long last, UnaryOperator<Standing> change) {
        long from = Math.max(first, start);
        if (from > last) {
            return;
        }
        if (from == end) {
            append(new Run(from, last, noted(change.apply(Standing.NEW))));
        } else {
            replace(from, last, change);
        }
        while (!runs.isEmpty() && runs.firstEntry().getValue().state().isFinal()) {
            start = runs.pollFirstEntry().getValue().last() + 1;
        }
    }

    /** Most deliveries are first ones, and each of their batches comes here. */
    private void append(Run next) {
        Map.Entry<Long, Run> last = runs.lastEntry();
        long first = last != null && last.getValue().standing().equals(next.standing()) ? last.getKey() : next.first();
        runs.put(first, new Run(first, next.last(), next.standing()));
        end = next.last() + 1;
    }

    private void replace(long from, long last, UnaryOperator<Standing> change) {
        if (last >= end) {
            runs.put(end, new Run(end, last, Standing.NEW));
            end = last + 1;
        }
        splitAt(from);
        splitAt(last + 1);
        runs.subMap(from, true, last, true)
                .replaceAll((offset, run) -> new Run(run.first(), run.last(), noted(change.apply(run.standing()))));
        join(from, last + 1);
    }

    private Standing noted(Standing standing) {
        nextEndMs = standing.untilMs() == 0 ? nextEndMs : Math.min(nextEndMs, standing.untilMs());
        return standing.state().isFinal() ? Standing.FINISHED : standing;
    }

    /** Ends or prolongs the deliveries of these offsets, and counts the records that fail by that. */
    void settle(long first, long last, UnaryOperator<Standing> change) {
        for (Run run : overlapping(first, last)) {
            Standing next = change.apply(run.standing());
            if (next.state() == DeliveryState.ARCHIVING || next.state() == DeliveryState.ARCHIVED) {
                long size = run.within(first, last).size();
                drops = drops.plus(next.rejected() ? new Drops(size, 0, 0) : new Drops(0, size, 0));
            }
        }
        change(first, last, change);
    }

    /** Settles every record that passes the test, and returns the runs as they were. */
    List<Run> settleAll(Predicate<Standing> which, UnaryOperator<Standing> change) {
        List<Run> found =
                runs.values().stream().filter(run -> which.test(run.standing())).toList();
        found.forEach(run -> settle(run.first(), run.last(), change));
        return found;
    }

    /** Ends the locks, leases and delays that are over. Returns the runs that were held. */
    List<Run> expire(DeliveryRules rules, long nowMs) {
        Predicate<Standing> over = standing -> standing.untilMs() != 0 && standing.untilMs() <= nowMs;
        settleAll(over.and(Standing::isDelayed), standing -> standing.until(0));
        List<Run> held = settleAll(over, standing -> standing.abandoned(rules, nowMs));
        nextEndMs = Long.MAX_VALUE;
        runs.values().forEach(run -> noted(run.standing()));
        return held;
    }

    /** Archives the waiting records among these offsets, which have none. One that was delivered before counts as removed. */
    void skip(long first, long last) {
        long lost = overlapping(first, last).stream()
                .filter(run ->
                        run.state() == DeliveryState.AVAILABLE && run.standing().deliveryCount() > 0)
                .mapToLong(run -> run.within(first, last).size())
                .sum();
        drops = drops.plus(new Drops(0, 0, lost));
        change(first, last, standing -> standing.state() == DeliveryState.AVAILABLE ? Standing.FINISHED : standing);
    }

    /**
     * Archives what the log has lost, and returns whether there was any. A failed record still gets its dead letter. A held one waits for
     * its verdict, except below level 4, where it would stop its partition.
     */
    boolean removeBelow(long offset, DeliveryRules rules) {
        Predicate<Standing> open = standing -> standing.state() == DeliveryState.AVAILABLE
                || (standing.state() == DeliveryState.ACQUIRED && !rules.storesLeases());
        long waited = Math.max(0, offset - end);
        boolean any = waited > 0;
        for (Run run : overlapping(0, offset - 1)) {
            any |= open.test(run.standing());
            waited += run.state() == DeliveryState.AVAILABLE
                    ? run.within(0, offset - 1).size()
                    : 0;
        }
        if (any) {
            drops = drops.plus(new Drops(0, 0, waited));
            change(0, offset - 1, standing -> open.test(standing) ? Standing.FINISHED : standing);
        }
        return any;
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
}
