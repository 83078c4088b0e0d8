package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.KeyWaits;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A share partition as an operator sees it. An offset without a record counts like a record until a fetch has passed it.
 *
 * @param waiting how many records may be delivered now
 * @param held by members or by leases
 * @param oldestOffset the first that is waiting, held or delayed; -1 without one
 * @param oldestAgeMs by that record's timestamp; -1 without one, or if it cannot be read now
 * @param heldBack how many of the waiting records are not delivered, because too many others are delayed or in flight, or wait for their keys
 * @param handled the dead letters that are redriven or dismissed
 * @param keyWaits those of the waiting records that wait for their keys; empty unless it was asked and is known
 */
public record QueueFigures(
        long waiting,
        long held,
        long delayed,
        long awaitingDeadLetter,
        long oldestOffset,
        long oldestAgeMs,
        Drops drops,
        long heldBack,
        HandledLetters handled,
        Optional<KeyWaits> keyWaits) {

    /**
     * Counts a stored state against its log, so that it needs no running share partition.
     *
     * @param locked how many records members hold, which no state shows
     */
    public static QueueFigures of(
            StoredState state, long logStart, long logEnd, long locked, DeliveryRules rules, long wallMs) {
        long start = state.startOffset();
        long removed = Math.max(0, logStart - start);
        long open = Math.max(0, logEnd - Math.max(start, logStart));
        long leased = 0;
        long delayed = 0;
        long failed = 0;
        long end = start;
        long firstOpen = Math.max(start, logStart);
        long firstBelowLog = Long.MAX_VALUE;
        OptionalLong firstLeased = OptionalLong.empty();
        for (StateBatch batch : state.batches()) {
            long size = batch.last() - batch.first() + 1;
            long gone = Math.max(0, Math.min(size, logStart - batch.first()));
            end = batch.last() + 1;
            boolean available = batch.state() == DeliveryState.AVAILABLE;
            if (available && batch.note().letter() != 0 && gone > 0) {
                // Its letter has it.
                removed -= gone;
                open += gone;
                gone = 0;
                firstBelowLog = Math.min(firstBelowLog, batch.first());
            }
            if (available && batch.note().untilMs() > wallMs) {
                delayed += size - gone;
                open -= size - gone;
            } else if (!available) {
                removed -= gone;
                open -= size - gone;
                failed += batch.state() == DeliveryState.ARCHIVING ? size : 0;
                if (batch.state() == DeliveryState.ACQUIRED) {
                    leased += size;
                    firstLeased = firstLeased.isPresent() ? firstLeased : OptionalLong.of(batch.first());
                }
                firstOpen = batch.first() <= firstOpen ? Math.max(firstOpen, batch.last() + 1) : firstOpen;
            }
        }
        // A later lock lies above the log start, and its fetch has archived the other removed records.
        long removedInLocks = Math.max(0, Math.min(locked, removed));
        long inLocks = Math.max(0, Math.min(locked - removedInLocks, open));
        long oldest = Math.min(firstOpen, Math.min(firstBelowLog, firstLeased.orElse(firstOpen)));
        long waiting = Math.max(0, open - inLocks);
        long undelivered = Math.min(waiting, Math.max(0, logEnd - Math.max(end, logStart)));
        long inFlight = open - undelivered + leased + failed;
        boolean full = delayed >= DeliveryRules.MAX_DELAYED || inFlight >= rules.maxInFlight();
        return new QueueFigures(
                waiting,
                leased + inLocks + removedInLocks,
                delayed,
                failed,
                oldest < logEnd ? oldest : -1,
                -1,
                state.drops().plus(new Drops(0, 0, removed - removedInLocks)),
                full && !rules.byKey() ? undelivered : 0,
                state.handled(),
                rules.byKey() ? Optional.empty() : Optional.of(KeyWaits.NONE));
    }

    /** With the age of the oldest record. */
    public QueueFigures aged(long ageMs) {
        return new QueueFigures(
                waiting, held, delayed, awaitingDeadLetter, oldestOffset, ageMs, drops, heldBack, handled, keyWaits);
    }

    /** With what only the running share partition knows of an ordered queue. */
    public QueueFigures ordered(KeyWaits waits, long unseen) {
        return new QueueFigures(
                waiting,
                held,
                delayed,
                awaitingDeadLetter,
                oldestOffset,
                oldestAgeMs,
                drops,
                Math.min(waiting, unseen),
                handled,
                Optional.of(waits));
    }

    /** For a caller who may not read the records. */
    public QueueFigures withoutKeyNames() {
        return keyWaits.map(waits -> ordered(new KeyWaits(waits.jobs(), List.of()), heldBack))
                .orElse(this);
    }

    /** The records that are neither acknowledged nor archived. */
    public long lag() {
        return waiting + held + delayed + awaitingDeadLetter;
    }
}
