package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Runs that do not overlap. It keeps their counts and indexes as they change, so that no step goes through all of them. */
final class Runs {
    private final NavigableMap<Long, Run> all = new TreeMap<>();
    private final NavigableMap<Long, Run> due = new TreeMap<>();
    private final NavigableSet<Run> byDeadline = new TreeSet<>(
            Comparator.comparingLong((Run run) -> run.standing().untilMs()).thenComparingLong(Run::first));

    /** The first offsets of the runs that the coordinator may lack, each with the number of the change that has put it. */
    private final Map<Long, Long> unstored = new LinkedHashMap<>();

    private long changes;
    private long complete;
    private long held;
    private long leased;
    private long delayed;
    private long failed;
    private long behindKey;
    private long redriven;
    private long reasonChars;

    /** Adds a run, in the place of one with the same first offset. */
    void put(Run run) {
        Run replaced = all.put(run.first(), run);
        if (replaced != null) {
            unindex(replaced);
        }
        count(run, 1);
        unstored.put(run.first(), ++changes);
        if (run.standing().isDue()) {
            due.put(run.first(), run);
        } else if (run.standing().untilMs() != 0) {
            byDeadline.add(run);
        }
    }

    void remove(Run run) {
        all.remove(run.first());
        unstored.remove(run.first());
        unindex(run);
        changes++;
    }

    /** Puts runs in the place of others, and leaves those alone that are in both lists. The lists are in order. */
    void replace(List<Run> old, List<Run> now) {
        int next = 0;
        for (Run run : now) {
            while (next < old.size() && old.get(next).first() < run.first()) {
                remove(old.get(next++));
            }
            Run replaced = next < old.size() && old.get(next).first() == run.first() ? old.get(next++) : null;
            if (!run.equals(replaced)) {
                put(run);
            }
        }
        old.subList(next, old.size()).forEach(this::remove);
    }

    private void unindex(Run run) {
        count(run, -1);
        if (run.standing().isDue()) {
            due.remove(run.first());
        } else if (run.standing().untilMs() != 0) {
            byDeadline.remove(run);
        }
    }

    private void count(Run run, int sign) {
        long size = sign * run.size();
        complete += run.state().isFinal() ? size : 0;
        held += run.state() == DeliveryState.ACQUIRED ? size : 0;
        leased += run.standing().isLeased() ? size : 0;
        delayed += run.standing().isDelayed() ? size : 0;
        failed += run.state() == DeliveryState.ARCHIVING ? size : 0;
        behindKey += run.standing().behindKey() ? size : 0;
        redriven += run.standing().letter() != 0 ? size : 0;
        reasonChars += (long) sign * run.standing().reason().length();
    }

    /** In order; a view. */
    Collection<Run> all() {
        return all.values();
    }

    @Nullable
    Run first() {
        return all.isEmpty() ? null : all.firstEntry().getValue();
    }

    /** The run that has this offset. */
    @Nullable
    Run at(long offset) {
        Map.Entry<Long, Run> floor = all.floorEntry(offset);
        return floor != null && floor.getValue().last() >= offset ? floor.getValue() : null;
    }

    /** The runs that overlap these offsets, in order and uncut. They hold until the next change. */
    Collection<Run> overlapping(long first, long last) {
        Run around = at(first);
        return around != null && first <= last && last <= around.last()
                ? List.of(around)
                : within(all, around, first, last);
    }

    /** Those of them that may be delivered now. */
    Collection<Run> due(long first, long last) {
        return within(due, at(first), first, last);
    }

    private static Collection<Run> within(NavigableMap<Long, Run> among, @Nullable Run around, long first, long last) {
        return first > last
                ? List.of()
                : among.subMap(around == null ? first : around.first(), true, last, true)
                        .values();
    }

    /** The run whose lock, lease or delay ends first. */
    @Nullable
    Run nextToEnd() {
        return byDeadline.isEmpty() ? null : byDeadline.first();
    }

    /** How many changes there have been. */
    long changes() {
        return changes;
    }

    /** Counts a change of the state that concerns no run. */
    void touch() {
        changes++;
    }

    long behindKey() {
        return behindKey;
    }

    long redriven() {
        return redriven;
    }

    /** The runs that have changed since {@link #stored}, in order. They cover every offset whose run has changed. */
    List<Run> unstored() {
        return unstored.keySet().stream().sorted().map(all::get).toList();
    }

    /** The coordinator has the runs as they were after so many changes. */
    void stored(long count) {
        unstored.values().removeIf(change -> change <= count);
    }

    /** The length of the reasons that wait for their dead letters. */
    long reasonChars() {
        return reasonChars;
    }

    DeliveryTally tally(long start, long end) {
        return new DeliveryTally(start, end, complete, held, leased, delayed, failed, behindKey, all.size());
    }
}
