package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.consumer.MemberState;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a member was told, and where it stands on the way to its target.
 *
 * @param revoking what it was told to give up and may still have
 * @param since for each active task of both sets, the epoch in which the member got it
 */
public record TaskAssignment(
        int memberEpoch,
        int previousEpoch,
        MemberState state,
        Tasks assigned,
        Tasks revoking,
        Map<Task, Integer> since) {
    /** That of a member that joins. */
    static final TaskAssignment FRESH = nothing(StreamsHeartbeat.JOIN);

    /** That of a static member that has left for a while. It keeps its target. */
    static final TaskAssignment AWAY = nothing(StreamsHeartbeat.LEAVE_FOR_A_WHILE);

    private static TaskAssignment nothing(int epoch) {
        return new TaskAssignment(epoch, 0, MemberState.STABLE, Tasks.NONE, Tasks.NONE, Map.of());
    }

    boolean isAway() {
        return memberEpoch == StreamsHeartbeat.LEAVE_FOR_A_WHILE;
    }

    boolean isSettledIn(int targetEpoch) {
        return state == MemberState.STABLE && memberEpoch == targetEpoch;
    }

    boolean holds(Task task) {
        return assigned.has(task) || revoking.has(task);
    }

    boolean runs(Task task) {
        return assigned.active().contains(task) || revoking.active().contains(task);
    }

    Stream<Task> held() {
        return Stream.concat(assigned.all(), revoking.all());
    }
}
