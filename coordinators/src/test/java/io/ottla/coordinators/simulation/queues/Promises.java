package io.ottla.coordinators.simulation.queues;

import io.ottla.coordinators.delivery.state.LeaseCall;
import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.StoredState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.LongStream;

/** What workers were told and have said, against which Q2, Q4, Q5 and G7 are checked. */
final class Promises {
    private final QueueWorld world;
    private final Set<Long> accepted = new HashSet<>();
    private final Set<Long> letters = new HashSet<>();
    private final Set<Long> storedFailures = new HashSet<>();
    private final Map<Long, Integer> answeredInEpoch = new HashMap<>();
    private final Map<Long, Integer> deliveredInEpoch = new HashMap<>();
    private final Map<Long, Integer> overtakenInEpoch = new HashMap<>();
    private final Map<Long, Lease> leases = new HashMap<>();
    private final Set<Long> givenUp = new HashSet<>();
    private long checkedUpTo;
    private Optional<String> broken = Optional.empty();

    private record Lease(long number, long untilMs, int epoch) {}

    Promises(QueueWorld world) {
        this.world = world;
    }

    void accepted(long offset) {
        accepted.add(offset);
    }

    void letterCommitted(long offset) {
        check(storedFailures.contains(offset), "Q4: offset " + offset + " has a dead letter, but has not failed");
        letters.add(offset);
        world.operator.letterCommitted(offset);
    }

    /** A leader has answered that this record is stored as accepted or rejected. No later leader may have delivered it. */
    void answered(long offset, int epoch) {
        if (world.operator.hasChosen(offset)) {
            return;
        }
        answeredInEpoch.merge(offset, epoch, Math::min);
        check(
                deliveredInEpoch.getOrDefault(offset, epoch) <= epoch,
                "Q2: a later leader has delivered the acknowledged offset " + offset);
    }

    /** A former leader that does not know of its successor may still deliver. */
    void delivered(long offset, int epoch) {
        deliveredInEpoch.merge(offset, epoch, Math::max);
        world.operator.delivered(offset);
        if (world.isOrdered()) {
            QueueWorld.keyOf(offset).ifPresent(key -> inOrder(offset, key, epoch));
        }
        check(
                world.operator.hasChosen(offset) || answeredInEpoch.getOrDefault(offset, Integer.MAX_VALUE) > epoch,
                "Q2: the acknowledged offset " + offset + " is delivered again");
    }

    /** Once a leader has delivered a record, neither it nor a later one delivers an earlier record of that key, but for a redrive. */
    private void inOrder(long offset, int key, int epoch) {
        long before = offset - 1;
        while (before >= 0 && !QueueWorld.keyOf(before).equals(OptionalInt.of(key))) {
            before--;
        }
        check(
                before < 0 || accepted.contains(before) || letters.contains(before),
                "G7: offset " + offset + " overtakes " + before);
        overtakenInEpoch.merge(before, epoch, Math::min);
        check(
                world.operator.hasChosen(offset) || overtakenInEpoch.getOrDefault(offset, Integer.MAX_VALUE) > epoch,
                "G7: offset " + offset + " comes after its successor");
    }

    /** A worker has sent a verdict that ends its lease, which may take effect at any time from now on. */
    void ending(LeaseCall call) {
        givenUp.add(call.lease());
        if (call.kind() == LeaseCall.Kind.ACCEPT) {
            accepted(call.offset());
        }
    }

    /** A leader has answered that it has taken this call. */
    void taken(LeaseCall call, long untilMs, int epoch) {
        if (call.kind() == LeaseCall.Kind.GRANT || call.kind() == LeaseCall.Kind.RENEW) {
            leases.put(call.offset(), new Lease(call.lease(), untilMs, epoch));
        } else if (call.kind() == LeaseCall.Kind.ACCEPT || call.kind() == LeaseCall.Kind.REJECT) {
            answered(call.offset(), epoch);
        }
    }

    /** A former leader may still lock the record, but can grant no lease on it. */
    void isNotLeased(long offset, int epoch) {
        Lease lease = leases.get(offset);
        check(
                lease == null
                        || epoch < lease.epoch()
                        || lease.untilMs() <= world.nowMs()
                        || givenUp.contains(lease.number()),
                "Q5: offset " + offset + " is delivered during " + lease);
    }

    /** The coordinator has told a leader that it has this state. */
    void confirmed(StoredState state) {
        state.batches().stream()
                .filter(batch -> batch.state() == DeliveryState.ARCHIVING)
                .forEach(batch ->
                        LongStream.rangeClosed(batch.first(), batch.last()).forEach(storedFailures::add));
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
            broken = broken.or(() -> Optional.of(violation));
            requireKept();
        }
    }

    /** Throws the first violation again. A future swallows what its callback throws. */
    void requireKept() {
        broken.ifPresent(violation -> {
            throw new AssertionError(violation);
        });
    }
}
