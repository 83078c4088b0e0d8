package io.ottla.streams.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/** The coordinator of one classic group. */
final class SimulatedGroup implements Coordinator {
    /** How long a rebalance waits for a static member, which then stays in the group with its last subscription. */
    private static final long REBALANCE_MS = 5000;

    /** What the members are doing. */
    enum Phase {
        JOINING,
        SYNCING,
        STABLE
    }

    /** A static member keeps its seat when its consumer is replaced. */
    static final class Seat {
        final String id;
        final @Nullable String instanceId;
        SimulatedMember member;
        Subscription subscription;

        @Nullable
        Assignment assignment;

        /** The generation of the assignment. */
        int answered = -1;

        boolean joined;
        long heardMs;

        Seat(String id, @Nullable String instanceId) {
            this.id = id;
            this.instanceId = instanceId;
        }
    }

    private final List<Seat> seats = new ArrayList<>();
    private final Time time;
    private @Nullable Seat leader;
    private long rebalanceMs;
    private int joins;
    Phase phase = Phase.STABLE;
    int generation;

    SimulatedGroup(Time time) {
        this.time = time;
    }

    /** Null if the group does not know the member. */
    @Nullable
    Seat seatOf(SimulatedMember member) {
        for (Seat seat : seats) {
            if (seat.member == member) {
                return seat;
            }
        }
        return null;
    }

    /** A static member that returns to a stable group gets its stored assignment, whatever it subscribes to now. */
    void join(SimulatedMember member, @Nullable String instanceId, Subscription subscription) {
        Seat seat = seatOf(member);
        boolean returns = false;
        if (seat == null) {
            seat = seats.stream()
                    .filter(each -> instanceId != null && instanceId.equals(each.instanceId))
                    .findAny()
                    .orElse(null);
            returns = seat != null;
        }
        if (seat == null) {
            seat = new Seat("member-" + (1000 + joins++), instanceId);
            seats.add(seat);
        }
        seat.member = member;
        seat.subscription = subscription;
        seat.heardMs = time.milliseconds();
        if (!returns || phase != Phase.STABLE) {
            rebalance();
            seat.joined = true;
        }
    }

    void leave(SimulatedMember member) {
        if (seats.remove(seatOf(member))) {
            rebalance();
        }
    }

    private void rebalance() {
        if (phase != Phase.JOINING) {
            phase = Phase.JOINING;
            rebalanceMs = time.milliseconds();
            seats.forEach(seat -> seat.joined = false);
        }
    }

    /** Also ends the joining when all have joined. */
    @Override
    public void tick() {
        long nowMs = time.milliseconds();
        for (Seat seat : List.copyOf(seats)) {
            if (seat.member.sendsHeartbeats()) {
                seat.heardMs = nowMs;
            } else if (nowMs - seat.heardMs > (seat.instanceId == null ? SESSION_MS : STATIC_SESSION_MS)) {
                leave(seat.member);
            }
        }
        boolean overdue = nowMs - rebalanceMs > REBALANCE_MS;
        if (phase == Phase.JOINING
                && seats.stream().anyMatch(seat -> seat.joined)
                && seats.stream()
                        .allMatch(seat -> seat.joined
                                || (overdue && seat.instanceId != null && !seat.member.sendsHeartbeats()))) {
            if (!seats.contains(leader) || !leader.joined) {
                leader = seats.stream().filter(seat -> seat.joined).findFirst().orElseThrow();
            }
            generation++;
            phase = Phase.SYNCING;
        }
    }

    Optional<SimulatedMember> leader() {
        return Optional.ofNullable(leader).map(seat -> seat.member);
    }

    Map<String, Subscription> subscriptions() {
        return seats.stream().collect(Collectors.toMap(seat -> seat.id, seat -> seat.subscription));
    }

    /** Checks the rule of cooperative rebalances, as the leader's consumer does. */
    void sync(Map<String, Assignment> assignments) {
        for (Seat seat : seats) {
            seat.assignment = Objects.requireNonNull(assignments.get(seat.id), "A member got no answer");
            seat.answered = generation;
            for (TopicPartition input : seat.assignment.partitions()) {
                if (!seat.subscription.ownedPartitions().contains(input)
                        && seats.stream()
                                .anyMatch(other ->
                                        other.subscription.ownedPartitions().contains(input))) {
                    throw new IllegalStateException(input + " was assigned before its owner had given it up");
                }
            }
        }
        phase = Phase.STABLE;
    }

    @Override
    public void requireCurrent(String memberId, int itsGeneration) {
        if (itsGeneration != generation || seats.stream().noneMatch(seat -> seat.id.equals(memberId))) {
            throw new CommitFailedException();
        }
    }

    @Override
    public boolean isSettled() {
        return phase == Phase.STABLE
                && seats.stream().allMatch(seat -> seat.member.sendsHeartbeats() && seat.member.isSettled());
    }
}
