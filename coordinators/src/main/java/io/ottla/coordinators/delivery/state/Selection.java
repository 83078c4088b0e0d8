package io.ottla.coordinators.delivery.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Chooses the records for one fetch, as it is offered the log's batches in order. It changes nothing: {@link SharePartition#acquire}
 * does, so a fetch that has ended meanwhile costs no delivery.
 */
public final class Selection {
    /** How far a whole batch may exceed the limit of records in flight. It bounds the stored state. */
    private static final int MAX_EXCESS = 10_000;

    private static final Comparator<Run> BY_LAST = Comparator.comparingLong(Run::last);

    final Demand demand;
    final List<Run> chosen = new ArrayList<>();

    /** Offsets that have no record for this group: compacted or aborted. */
    final List<Run> skipped = new ArrayList<>();

    /** Offsets whose records wait for an earlier one of their key. */
    final List<Run> passed = new ArrayList<>();

    private final InFlight records;
    private final DeliveryRules rules;
    private long cursor;
    private long taken;
    private long limit;
    private long room;
    private boolean throttled;
    private boolean full;
    private boolean accompanied;

    Selection(InFlight records, DeliveryRules rules, Demand demand, long from) {
        this.records = records;
        this.rules = rules;
        this.demand = demand;
        this.cursor = from;
        this.limit = demand.maxRecords();
        this.room = records.tally().room(rules);
    }

    /** The offset from which batches are to be offered. */
    public long nextOffset() {
        return cursor;
    }

    /** Notes that the fetch has records of other partitions already. */
    public void accompany() {
        accompanied = true;
    }

    /** Whether the chosen records have failed so often that the fetch must take no others. */
    public boolean isSuspect() {
        return throttled;
    }

    /** How many offsets are chosen. */
    public long size() {
        return taken;
    }

    /** The first chosen offset from this one on; {@code Long.MAX_VALUE} if there is none. */
    public long nextChosen(long from) {
        int found = Collections.binarySearch(chosen, new Run(from, from, Standing.NEW), BY_LAST);
        int index = found < 0 ? -found - 1 : found;
        return index < chosen.size() ? Math.max(from, chosen.get(index).first()) : Long.MAX_VALUE;
    }

    /** Whether it takes no more, however much the log has. */
    public boolean isFull() {
        return full || taken >= limit;
    }

    /** Whether a batch that begins at this offset follows the chosen records, and leaves none of theirs behind. */
    public boolean endsBefore(long baseOffset) {
        return !full && cursor == baseOffset;
    }

    /**
     * Offers the next batch, and returns whether any of its records is chosen.
     *
     * @param deliverable false for a batch without a job, such as an aborted one under read_committed
     */
    public boolean offer(long baseOffset, long lastOffset, boolean deliverable) {
        long before = taken;
        long first = Math.max(cursor, baseOffset);
        if (first > lastOffset) {
            return false;
        }
        KeyOrder order = records.order();
        long last = order == null || !deliverable ? lastOffset : Math.min(lastOffset, order.end() - 1);
        skip(cursor, deliverable ? first - 1 : last);
        cursor = Math.max(first, last + 1);
        if (deliverable) {
            takeDue(first, last, _ -> true);
            takeFree(new Run(Math.max(first, records.end()), last, Standing.NEW), this::takeNew);
        }
        full |= last < lastOffset;
        return taken > before;
    }

    /**
     * Offers the redriven records that the log has lost, and returns the chosen offsets.
     *
     * @param atHand whether an offset's letter is loaded
     */
    public List<Long> offerRedriven(long logStart, LongPredicate atHand) {
        KeyOrder order = records.order();
        takeDue(cursor, Math.min(logStart, order == null ? logStart : order.end()) - 1, atHand);
        return chosen.stream().map(Run::first).toList();
    }

    private void takeDue(long first, long last, LongPredicate atHand) {
        for (Iterator<Run> due = records.runs().due(first, last).iterator(); due.hasNext() && !full; ) {
            Run run = due.next();
            if (demand.wants(run.standing(), rules)) {
                takeFree(run.within(first, last), free -> {
                    full = !atHand.test(free.first());
                    if (!full) {
                        take(free);
                    }
                });
            }
        }
    }

    /** Offers the parts of the run that wait for no key, and passes the others. */
    private void takeFree(Run run, Consumer<Run> taker) {
        KeyOrder order = records.order();
        for (long from = run.first(); from <= run.last() && !full; ) {
            long waiting = order == null ? run.last() + 1 : order.firstWaiting(from, run.last());
            if (waiting > from) {
                taker.accept(run.within(from, waiting - 1));
            }
            if (waiting <= run.last() && !full) {
                boolean adjoins = !passed.isEmpty() && passed.getLast().last() == waiting - 1;
                passed.add(new Run(adjoins ? passed.removeLast().first() : waiting, waiting, Standing.NEW));
            }
            from = waiting + 1;
        }
    }

    private void skip(long first, long last) {
        if (first <= last) {
            skipped.add(new Run(first, last, Standing.NEW));
        }
    }

    /** From half the delivery limit on, records come apart from others and in shrinking numbers, so that a poison record ends up alone. */
    private void take(Run run) {
        int count = run.standing().deliveryCount();
        int threshold = Math.max(DeliveryRules.FIRST_THROTTLED_COUNT, (rules.deliveryLimit() + 1) / 2);
        boolean suspect = demand.suspects(run.standing()) && count >= threshold;
        boolean lastChance = suspect && rules.isAloneAfter(count);
        if ((suspect && accompanied) || (taken > 0 && (suspect != throttled || lastChance))) {
            full = true;
            return;
        }
        if (suspect && !throttled) {
            throttled = true;
            long share = lastChance ? 1 : Math.max(1, run.standing().companions() >> (count - threshold + 1));
            limit = demand.exact() ? Math.min(limit, share) : share;
        }
        choose(run, throttled || demand.exact() ? limit - taken : run.size());
    }

    private void takeNew(Run run) {
        if (room <= 0 || throttled) {
            full = true;
        } else {
            long before = taken;
            choose(run, demand.exact() ? Math.min(room, limit - taken) : room + MAX_EXCESS);
            room -= taken - before;
        }
    }

    private void choose(Run run, long most) {
        long size = Math.min(most, run.size());
        if (size > 0) {
            chosen.add(run.within(run.first(), run.first() + size - 1));
            taken += size;
        }
        full = size < run.size();
    }
}
