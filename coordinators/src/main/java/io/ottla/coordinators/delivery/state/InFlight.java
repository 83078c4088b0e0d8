package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.limits.conventions.HandledLetters;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The records between a share partition's start offset and the last one that was delivered. The start offset moves over every record at
 * the head that is acknowledged or archived.
 */
final class InFlight {
    /** They cover the offsets from {@link #start} to {@link #end} without a gap. */
    private final Runs runs = new Runs();

    private long start;
    private long end;
    private Drops drops;
    private HandledLetters handled;
    private @Nullable KeyOrder order;

    /** No record yet. */
    InFlight(long startOffset, Drops drops, HandledLetters handled) {
        this.handled = handled;
        this.start = startOffset;
        this.end = startOffset;
        this.drops = drops;
    }

    Drops drops() {
        return drops;
    }

    HandledLetters handled() {
        return handled;
    }

    void handle(HandledLetters more) {
        handled = more;
        runs.touch();
    }

    /** Null unless the group keeps the order of keys. */
    @Nullable
    KeyOrder order() {
        return order;
    }

    /** Forgets all keys. With {@code byKey}, they are to be read again. */
    void startOrder(boolean byKey) {
        if (runs.behindKey() > 0) {
            settleAll(Standing::behindKey, waiting -> waiting.behindKey(false));
        }
        order = byKey ? new KeyOrder() : null;
    }

    /** The coordinator has the runs as they were after so many changes. */
    void stored(long changes) {
        runs.stored(changes);
        if (order != null) {
            order.stored(changes, offset -> {
                if (at(offset).behindKey()) {
                    change(offset, offset, waiting -> waiting.behindKey(false));
                }
            });
        }
    }

    /** The first offset from this one on that is neither acknowledged nor archived. */
    long firstUnfinished(long from) {
        Run run = runs.at(from);
        return run != null && run.state().isFinal() ? run.last() + 1 : Math.max(from, start);
    }

    /** Makes a finished record available again, as one that was never delivered. The start offset goes back to it. */
    void reopen(long offset, long letter) {
        if (offset < start) {
            long finishedEnd = start;
            start = offset;
            runs.put(new Run(offset, finishedEnd - 1, Standing.FINISHED));
        }
        change(offset, offset, _ -> Standing.NEW.redrivenFrom(letter));
    }

    /** When a lock, a lease or a delay ends at the earliest, steady clock. */
    long nextEndMs() {
        Run next = runs.nextToEnd();
        return next == null ? Long.MAX_VALUE : next.standing().untilMs();
    }

    /** Where one record stands. */
    Standing at(long offset) {
        Run run = runs.at(offset);
        return run != null ? run.standing() : offset < start ? Standing.FINISHED : Standing.NEW;
    }

    long start() {
        return start;
    }

    /** The first offset that was never delivered. */
    long end() {
        return end;
    }

    /** For reading. Only this class changes them. */
    Runs runs() {
        return runs;
    }

    DeliveryTally tally() {
        return runs.tally(start, end);
    }

    /** The first offset from this one on that may be delivered, if the log has it; -1 if there is none, or no room for new records. */
    long next(DeliveryRules rules, Predicate<Standing> wanted, long from) {
        for (Run run : runs.due(from, end)) {
            if (wanted.test(run.standing())) {
                return Math.max(from, run.first());
            }
        }
        return end >= from && tally().room(rules) > 0 ? end : -1;
    }

    /** Changes the standing of these offsets. Those below the start offset are ignored, and those beyond the end are new. */
    void change(long first, long last, UnaryOperator<Standing> change) {
        long from = Math.max(first, start);
        if (from > last) {
            return;
        }
        // The neighbours may join the changed runs.
        List<Run> old = new ArrayList<>(runs.overlapping(Math.min(from, end) - 1, last + 1));
        List<Run> now = new ArrayList<>();
        old.forEach(run -> addChanged(now, run, from, last, change));
        if (last >= end) {
            addChanged(now, new Run(end, last, Standing.NEW), from, last, change);
            end = last + 1;
        }
        runs.replace(old, now);
        for (Run run : now) {
            if (order != null && run.state().isFinal() && run.first() <= last && run.last() >= from) {
                order.finished(Math.max(run.first(), from), Math.min(run.last(), last), runs.changes());
            }
        }
        for (Run head = runs.first(); head != null && head.state().isFinal(); head = runs.first()) {
            runs.remove(head);
            start = head.last() + 1;
        }
    }

    /** Adds the parts of a run: those within the bounds changed, and the others as they are. */
    private static void addChanged(List<Run> all, Run run, long from, long last, UnaryOperator<Standing> change) {
        if (run.first() < from) {
            addJoined(all, run.within(run.first(), from - 1));
        }
        if (run.first() <= last && run.last() >= from) {
            addJoined(
                    all,
                    new Run(Math.max(run.first(), from), Math.min(run.last(), last), changed(run.standing(), change)));
        }
        if (run.last() > last) {
            addJoined(all, run.within(last + 1, run.last()));
        }
    }

    private static void addJoined(List<Run> all, Run run) {
        boolean joins = !all.isEmpty() && all.getLast().standing().equals(run.standing());
        all.add(joins ? new Run(all.removeLast().first(), run.last(), run.standing()) : run);
    }

    private static Standing changed(Standing standing, UnaryOperator<Standing> change) {
        Standing next = change.apply(standing);
        return next.state().isFinal()
                ? Standing.FINISHED
                : next.letter() == 0 ? next.redrivenFrom(standing.letter()) : next;
    }

    /** Ends or prolongs the deliveries of these offsets, and counts the records that fail by that. */
    void settle(long first, long last, UnaryOperator<Standing> change) {
        for (Run run : runs.overlapping(first, last)) {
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
                runs.all().stream().filter(run -> which.test(run.standing())).toList();
        found.forEach(run -> settle(run.first(), run.last(), change));
        return found;
    }

    /** Ends the locks, leases and delays that are over. Returns the runs that were held. */
    List<Run> expire(DeliveryRules rules, long nowMs) {
        List<Run> held = new ArrayList<>();
        for (Run run = runs.nextToEnd(); run != null && run.standing().untilMs() <= nowMs; run = runs.nextToEnd()) {
            if (run.standing().isDelayed()) {
                change(run.first(), run.last(), delayed -> delayed.until(0));
            } else {
                held.add(run);
                settle(run.first(), run.last(), standing -> standing.abandoned(rules, nowMs));
            }
        }
        return held;
    }

    /** Archives the waiting records among these offsets, which have none. One that was delivered before counts as removed. */
    void skip(long first, long last) {
        long lost = runs.overlapping(first, last).stream()
                .filter(run -> run.state() == DeliveryState.AVAILABLE
                        && (run.standing().deliveryCount() > 0 || run.standing().letter() != 0))
                .mapToLong(run -> run.within(first, last).size())
                .sum();
        drops = drops.plus(new Drops(0, 0, lost));
        change(first, last, standing -> standing.state() == DeliveryState.AVAILABLE ? Standing.FINISHED : standing);
    }

    /**
     * Archives what the log has lost, and returns whether there was any. A failed record still gets its dead letter. A held one waits for
     * its verdict. A redriven one is delivered from its letter.
     */
    boolean removeBelow(long offset) {
        Predicate<Standing> open = standing -> standing.state() == DeliveryState.AVAILABLE && standing.letter() == 0;
        long waited = Math.max(0, offset - end);
        boolean any = waited > 0;
        for (Run run : runs.overlapping(0, offset - 1)) {
            any |= open.test(run.standing());
            waited += open.test(run.standing()) ? run.within(0, offset - 1).size() : 0;
        }
        if (any) {
            drops = drops.plus(new Drops(0, 0, waited));
            change(0, offset - 1, standing -> open.test(standing) ? Standing.FINISHED : standing);
        }
        return any;
    }

    /** The letter of a redriven record is gone, so only the log can have it. */
    void forgetLetter(long offset) {
        Run run = runs.at(offset);
        if (run != null && run.standing().letter() != 0) {
            runs.put(new Run(run.first(), run.last(), run.standing().redrivenFrom(0)));
        }
    }
}
