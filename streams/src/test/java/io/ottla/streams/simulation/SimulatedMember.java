package io.ottla.streams.simulation;

import io.ottla.streams.runtime.group.GroupAssignor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A consumer in a classic group. It calls the engine's assignor and listener in the order of a cooperative rebalance. */
final class SimulatedMember extends SimulatedConsumer {
    private final SimulatedGroup group;
    private final ConsumerPartitionAssignor assignor = new GroupAssignor();
    private final @Nullable String instanceId;
    final SimulatedProcess process;
    private List<String> topics = List.of();
    private @Nullable ConsumerRebalanceListener listener;
    private String memberId = "";
    private int generation = -1;
    private boolean mustJoin;
    private boolean joining;

    /** The generation that the member's join leads to. */
    private int awaited;

    SimulatedMember(
            SimulatedLog log,
            SimulatedGroup group,
            Random random,
            Map<String, Object> settings,
            SimulatedProcess process) {
        super(log, random);
        this.group = group;
        this.process = process;
        instanceId = (String) settings.get("group.instance.id");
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

    public void unsubscribe() {
        leave(instanceId == null);
    }

    public void close(CloseOptions options) {
        leave(
                switch (options.groupMembershipOperation()) {
                    case LEAVE_GROUP -> true;
                    case REMAIN_IN_GROUP -> false;
                    case DEFAULT -> instanceId == null;
                });
    }

    private void leave(boolean tellsGroup) {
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
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        if (!log.absent) {
            followGroup();
            findPositions();
        }
        return super.poll(timeout);
    }

    private void followGroup() {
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

    private void findPositions() {
        List<TopicPartition> unknown = new ArrayList<>();
        for (TopicPartition input : assigned) {
            if (!positions.containsKey(input) && !log.commitPending(input)) {
                Optional.ofNullable(log.commits.get(input))
                        .ifPresentOrElse(commit -> seek(input, commit), () -> unknown.add(input));
            }
        }
        if (!unknown.isEmpty()) {
            throw new NoOffsetForPartitionException(unknown);
        }
    }

    @Override
    public long position(TopicPartition input, Duration timeout) {
        requireAssigned(Set.of(input));
        if (!positions.containsKey(input)) {
            findPositions();
        }
        return super.position(input, timeout);
    }

    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> inputs, Duration timeout) {
        log.requireBroker();
        if (inputs.stream().anyMatch(log::commitPending)) {
            throw new TimeoutException("A transaction has offsets that wait");
        }
        return new HashMap<>(log.commits);
    }

    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        commitSync(offsets);
    }

    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        log.requireBroker();
        if (joining) {
            throw new RebalanceInProgressException();
        }
        group.requireCurrent(memberId, generation);
        log.commits.putAll(offsets);
    }

    @SuppressWarnings("removal") // Only Kafka's own consumers are meant to create it.
    public ConsumerGroupMetadata groupMetadata() {
        return new ConsumerGroupMetadata(
                SimulatedApplication.ID, generation, memberId, Optional.ofNullable(instanceId));
    }
}
