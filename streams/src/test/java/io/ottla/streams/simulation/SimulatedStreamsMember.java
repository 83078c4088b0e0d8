package io.ottla.streams.simulation;

import io.ottla.streams.simulation.SimulatedStreamsGroup.Seat;
import io.ottla.streams.simulation.SimulatedStreamsGroup.Tasks;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.jspecify.annotations.Nullable;

/** A consumer in a streams group. It calls the engine's listener in the order of Kafka's consumer. */
final class SimulatedStreamsMember extends GroupConsumer {
    final StreamsRebalanceData data;
    private final SimulatedStreamsGroup group;
    private @Nullable StreamsRebalanceListener listener;
    private boolean joined;
    private boolean assignedOnce;

    SimulatedStreamsMember(
            SimulatedLog log,
            SimulatedStreamsGroup group,
            Random random,
            Map<String, Object> settings,
            SimulatedProcess process,
            StreamsRebalanceData data) {
        super(log, group, random, settings, process);
        this.group = group;
        this.data = data;
    }

    void subscribe(StreamsRebalanceListener given) {
        listener = given;
    }

    /** Whether the coordinator has not heard it stop. */
    boolean isMember() {
        return joined;
    }

    boolean sendsHeartbeats() {
        return joined && process.isAwake();
    }

    @Override
    void leave(boolean tellsGroup) {
        if (listener != null && !assigned.isEmpty()) {
            listener.onTasksRevoked(
                    ids(assigned.stream().map(TopicPartition::partition).collect(Collectors.toSet())));
        }
        if (!log.absent && process.isAwake()) {
            joined = false;
            if (tellsGroup) {
                group.leave(this);
            }
        } else if (!process.isDead()) {
            // The coordinator expels it once it has heard nothing for a session.
            joined = false;
        }
        assign(Set.of());
        listener = null;
    }

    @Override
    void followGroup() {
        if (data.shutdownRequested()) {
            // The thread polls without a break until it has the answer.
            group.time.sleep(100);
        }
        Seat seat = joined ? group.seatOf(this) : null;
        if (seat == null && joined) {
            joined = false;
            listener.onAllTasksLost();
            assign(Set.of());
        } else if (seat == null) {
            joined = group.join(this) != null;
            assignedOnce = false;
        } else {
            memberId = seat.id;
            group.stops |= data.shutdownRequested();
            data.setStatuses(group.stops ? List.of(requestToStop()) : List.of());
            reconcile(seat, group.next(seat));
        }
    }

    private static StreamsGroupHeartbeatResponseData.Status requestToStop() {
        return new StreamsGroupHeartbeatResponseData.Status()
                .setStatusCode(StreamsGroupHeartbeatResponse.Status.SHUTDOWN_APPLICATION.code())
                .setStatusDetail("A member has asked all to stop");
    }

    private void reconcile(Seat seat, Tasks next) {
        if (assignedOnce && next.equals(seat.held)) {
            return;
        }
        Set<Integer> revoked = new HashSet<>(seat.held.active());
        revoked.removeAll(next.active());
        if (!revoked.isEmpty()) {
            listener.onTasksRevoked(ids(revoked));
        }
        generation = ++seat.epoch;
        assign(next.active().stream()
                .map(task -> new TopicPartition(SimulatedApplication.INPUT, task))
                .toList());
        listener.onTasksAssigned(
                new StreamsRebalanceData.Assignment(ids(next.active()), ids(next.standby()), Set.of(), true));
        seat.held = next;
        assignedOnce = true;
    }

    private static Set<StreamsRebalanceData.TaskId> ids(Set<Integer> tasks) {
        return tasks.stream()
                .map(task -> new StreamsRebalanceData.TaskId("0", task))
                .collect(Collectors.toSet());
    }
}
