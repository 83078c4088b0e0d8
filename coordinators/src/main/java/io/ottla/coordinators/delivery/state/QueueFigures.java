package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StoredState;
import java.util.OptionalLong;

/**
 * A share partition as an operator sees it. An offset without a record counts like a record until a fetch has passed it.
 *
 * @param waiting how many records may be delivered now
 * @param held by members or by leases
 * @param oldestOffset the first that is waiting, held or delayed; -1 without one
 * @param oldestAgeMs by that record's timestamp; -1 without one, or if it cannot be read now
 */
public record QueueFigures(
        long waiting,
        long held,
        long delayed,
        long awaitingDeadLetter,
        long oldestOffset,
        long oldestAgeMs,
        Drops drops) {

    /**
     * Counts a stored state against its log, so that it needs no running share partition.
     *
     * @param locked how many records members hold, which no state shows
     */
    public static QueueFigures of(StoredState state, long logStart, long logEnd, long locked, long wallMs) {
        long start = state.startOffset();
        long removed = Math.max(0, logStart - start);
        long open = Math.max(0, logEnd - Math.max(start, logStart));
        long leased = 0;
        long delayed = 0;
        long failed = 0;
        long firstOpen = Math.max(start, logStart);
        OptionalLong firstLeased = OptionalLong.empty();
        for (StateBatch batch : state.batches()) {
            long size = batch.last() - batch.first() + 1;
            long gone = Math.max(0, Math.min(size, logStart - batch.first()));
            boolean available = batch.state() == DeliveryState.AVAILABLE;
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
        long oldest = Math.min(firstOpen, firstLeased.orElse(firstOpen));
        return new QueueFigures(
                Math.max(0, open - inLocks),
                leased + inLocks + removedInLocks,
                delayed,
                failed,
                oldest < logEnd ? oldest : -1,
                -1,
                state.drops().plus(new Drops(0, 0, removed - removedInLocks)));
    }

    /** With the age of the oldest record. */
    public QueueFigures aged(long ageMs) {
        return new QueueFigures(waiting, held, delayed, awaitingDeadLetter, oldestOffset, ageMs, drops);
    }

    /** The records that are neither acknowledged nor archived. */
    public long lag() {
        return waiting + held + delayed + awaitingDeadLetter;
    }
}
