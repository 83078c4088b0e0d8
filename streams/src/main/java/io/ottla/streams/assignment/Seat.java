package io.ottla.streams.assignment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsState;
import org.apache.kafka.streams.processor.assignment.ProcessId;

/** An instance, and the tasks that a task assignor has given it so far. */
record Seat(KafkaStreamsState instance, KafkaStreamsAssignment share) {
    static final Comparator<Seat> BY_LOAD = Comparator.comparingDouble(Seat::load);

    /** All instances in the order of their ids. Those that the map lacks are added to it, without tasks. */
    static List<Seat> all(ApplicationState state, Map<ProcessId, KafkaStreamsAssignment> shares) {
        List<Seat> seats = new ArrayList<>();
        for (KafkaStreamsState instance : state.kafkaStreamsStates(false).values()) {
            seats.add(new Seat(
                    instance,
                    shares.computeIfAbsent(instance.processId(), id -> KafkaStreamsAssignment.of(id, Set.of()))));
        }
        seats.sort(Comparator.comparing((Seat seat) -> seat.instance().processId()));
        return seats;
    }

    /** Tasks of both types for each thread. */
    double load() {
        return (double) share.tasks().size() / Math.max(1, instance.numProcessingThreads());
    }

    boolean has(TaskId task) {
        return share.tasks().containsKey(task);
    }

    List<TaskId> tasks(AssignedTask.Type type) {
        return share.tasks().values().stream()
                .filter(task -> task.type() == type)
                .map(AssignedTask::id)
                .toList();
    }

    void take(TaskId task, AssignedTask.Type type) {
        share.assignTask(new AssignedTask(task, type));
    }

    void drop(TaskId task, AssignedTask.Type type) {
        share.removeTask(new AssignedTask(task, type));
    }

    Optional<String> tag(String name) {
        return Optional.ofNullable(instance.clientTags().get(name));
    }

    /** How many different values of a client tag the instances have. */
    static long valuesOf(String tag, List<Seat> seats) {
        return seats.stream().flatMap(seat -> seat.tag(tag).stream()).distinct().count();
    }
}
