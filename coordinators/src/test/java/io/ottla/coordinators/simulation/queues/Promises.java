package io.ottla.coordinators.simulation.queues;

import io.ottla.coordinators.share.state.StoredState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/** What workers were told and have said, against which Q2 and Q4 are checked. */
final class Promises {
    private final QueueWorld world;
    private final Set<Long> accepted = new HashSet<>();
    private final Set<Long> letters = new HashSet<>();
    private final Map<Long, Integer> answeredInEpoch = new HashMap<>();
    private final Map<Long, Integer> deliveredInEpoch = new HashMap<>();
    private long checkedUpTo;

    Promises(QueueWorld world) {
        this.world = world;
    }

    void accepted(long offset) {
        accepted.add(offset);
    }

    void letterCommitted(long offset) {
        letters.add(offset);
    }

    /** A leader has answered that this record is stored as accepted or rejected. No later leader may have delivered it. */
    void answered(long offset, int epoch) {
        answeredInEpoch.merge(offset, epoch, Math::min);
        check(
                deliveredInEpoch.getOrDefault(offset, epoch) <= epoch,
                "Q2: a later leader has delivered the acknowledged offset " + offset);
    }

    /** A former leader that does not know of its successor may still deliver. */
    void delivered(long offset, int epoch) {
        deliveredInEpoch.merge(offset, epoch, Math::max);
        check(
                answeredInEpoch.getOrDefault(offset, Integer.MAX_VALUE) > epoch,
                "Q2: the acknowledged offset " + offset + " is delivered again");
    }

    void stored(StoredState state) {
        for (; checkedUpTo < state.startOffset(); checkedUpTo++) {
            requireDone(checkedUpTo);
        }
        state.batches().stream()
                .filter(batch -> batch.state().isFinal())
                .forEach(batch ->
                        LongStream.rangeClosed(batch.first(), batch.last()).forEach(this::requireDone));
    }

    private void requireDone(long offset) {
        check(
                accepted.contains(offset) || letters.contains(offset),
                "Q4: offset " + offset + " is archived without its dead letter");
    }

    void check(boolean holds, String violation) {
        if (!holds && !world.isExcused()) {
            throw new AssertionError(violation);
        }
    }
}
