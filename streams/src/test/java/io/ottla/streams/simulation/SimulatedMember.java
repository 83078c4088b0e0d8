package io.ottla.streams.simulation;

import io.ottla.streams.runtime.group.GroupAssignor;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A consumer in a classic group. It calls the engine's assignor and listener in the order of a cooperative rebalance. */
final class SimulatedMember extends GroupConsumer {
    private final SimulatedGroup group;
    private final ConsumerPartitionAssignor assignor = new GroupAssignor();
    private List<String> topics = List.of();
    private @Nullable ConsumerRebalanceListener listener;
    private boolean mustJoin;

    /** The generation that the member's join leads to. */
    private int awaited;

    SimulatedMember(
            SimulatedLog log,
            SimulatedGroup group,
            Random random,
            Map<String, Object> settings,
            SimulatedProcess process) {
        super(log, group, random, settings, process);
        this.group = group;
        ((Configurable) assignor).configure(settings);
    }

    boolean sendsHeartbeats() {
        return listener != null && process.isAwake();
    }

    boolean isSettled() {
        return !mustJoin && !joining;
    }

    public void subscribe(Collection<String> names, ConsumerRebalanceListener given) {
        topics = List.copyOf(names);
        listener = given;
        mustJoin = true;
    }

    @Override
    void leave(boolean tellsGroup) {
        if (listener != null && !assigned.isEmpty()) {
            if (joining) {
                listener.onPartitionsLost(assignment());
            } else {
                listener.onPartitionsRevoked(assignment());
            }
        }
        if (tellsGroup && !log.absent && process.isAwake()) {
            group.leave(this);
        }
        assign(Set.of());
        listener = null;
        joining = false;
        generation = -1;
    }

    public void enforceRebalance(String reason) {
        mustJoin = true;
    }

    public void enforceRebalance() {
        mustJoin = true;
    }

    @Override
    void followGroup() {
        SimulatedGroup.Seat seat = group.seatOf(this);
        if (seat == null) {
            if (!assigned.isEmpty()) {
                listener.onPartitionsLost(assignment());
            }
            assign(Set.of());
            generation = -1;
            join();
        } else if (!joining) {
            if (mustJoin || group.phase != SimulatedGroup.Phase.STABLE || generation != group.generation) {
                join();
            }
        } else if (seat.answered == awaited) {
            complete(seat);
        } else if (group.generation > awaited || (group.phase == SimulatedGroup.Phase.JOINING && !seat.joined)) {
            join();

        } else if (group.phase == SimulatedGroup.Phase.SYNCING && group.leader().orElseThrow() == this) {
            lead();
            complete(seat);
        }
    }

    private void join() {
        ByteBuffer data = assignor.subscriptionUserData(Set.copyOf(topics));
        group.join(this, instanceId, new Subscription(topics, data, List.copyOf(assigned)));
        awaited = group.generation + (group.phase == SimulatedGroup.Phase.STABLE ? 0 : 1);
        joining = true;
        mustJoin = false;
    }

    private void lead() {
        Map<String, Subscription> all = group.subscriptions();
        List<PartitionInfo> known = all.values().stream()
                .flatMap(each -> each.topics().stream())
                .distinct()
                .flatMap(topic -> log.describe(topic).stream())
                .toList();
        group.sync(assignor.assign(new Cluster("", List.of(), known, Set.of(), Set.of()), new GroupSubscription(all))
                .groupAssignment());
    }

    private void complete(SimulatedGroup.Seat seat) {
        joining = false;
        memberId = seat.id;
        generation = awaited;
        List<TopicPartition> given = seat.assignment.partitions();
        if (!given.stream().allMatch(input -> topics.contains(input.topic()))) {
            mustJoin = true;
            return;
        }
        List<TopicPartition> revoked =
                assigned.stream().filter(input -> !given.contains(input)).toList();
        List<TopicPartition> added =
                given.stream().filter(input -> !assigned.contains(input)).toList();
        if (!revoked.isEmpty()) {
            listener.onPartitionsRevoked(revoked);
            mustJoin = true;
        }
        assignor.onAssignment(seat.assignment, groupMetadata());
        assign(given);
        listener.onPartitionsAssigned(added);
    }
}
