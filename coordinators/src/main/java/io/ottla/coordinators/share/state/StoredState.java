package io.ottla.coordinators.share.state;

import io.ottla.limits.conventions.HandledLetters;
import io.ottla.storage.epoch.EpochStart;
import java.util.List;

/**
 * The durable state of a share partition.
 *
 * @param stateEpoch grows when an administrator resets the start offset
 * @param leaderEpoch of the last leader that has read the state; {@link #UNSET} until one has
 * @param startOffset everything below it is done with; {@link #UNSET} until the reset policy has been applied
 * @param batches states from the start offset on; an offset without one has not been delivered
 * @param drops since the group began here, or was reset
 * @param handled the dead letters that are redriven or dismissed. A write has none unless they have changed
 */
public record StoredState(
        int stateEpoch,
        int leaderEpoch,
        long startOffset,
        List<StateBatch> batches,
        Drops drops,
        Revision revision,
        HandledLetters handled) {
    /** An epoch or offset that is not known yet. */
    public static final int UNSET = -1;

    /** Of a share partition without state. */
    public static final StoredState NONE = new StoredState(0, UNSET, UNSET, List.of());

    /** A state as the levels below 4 have it. */
    public StoredState(int stateEpoch, int leaderEpoch, long startOffset, List<StateBatch> batches) {
        this(stateEpoch, leaderEpoch, startOffset, batches, Drops.NONE, Revision.NONE, HandledLetters.NONE);
    }

    /** This state with other batches. */
    public StoredState with(List<StateBatch> others) {
        return new StoredState(stateEpoch, leaderEpoch, startOffset, List.copyOf(others), drops, revision, handled);
    }

    /** This state with the handled letters of the one before it, unless it has its own. They outlast a reset. */
    public StoredState keeping(HandledLetters before) {
        return handled.books().isEmpty()
                ? new StoredState(stateEpoch, leaderEpoch, startOffset, batches, drops, revision, before)
                : this;
    }

    /**
     * This state for a log with these epochs. If a later leader's records begin within it, the log has lost its end to a power failure
     * or an unclean election. Those offsets hold other records now, which have not been delivered.
     */
    StoredState within(List<EpochStart> epochs) {
        long end = epochs.stream()
                .filter(start -> leaderEpoch != UNSET && start.epoch() > leaderEpoch)
                .mapToLong(EpochStart::offset)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        List<StateBatch> kept = batches.stream()
                .filter(batch -> batch.first() < end)
                .map(batch -> new StateBatch(
                        batch.first(),
                        Math.min(batch.last(), end - 1),
                        batch.state(),
                        batch.deliveryCount(),
                        batch.note()))
                .toList();
        return new StoredState(stateEpoch, leaderEpoch, Math.min(startOffset, end), kept, drops, revision, handled);
    }

    /** How many records from the start offset on are acknowledged or archived. */
    public int completeCount() {
        long complete = batches.stream()
                .filter(batch -> batch.state().isFinal())
                .mapToLong(batch -> batch.last() - batch.first() + 1)
                .sum();
        return (int) Math.min(Integer.MAX_VALUE, complete);
    }
}
