package org.apache.kafka.streams.processor.assignment;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** The tasks that one instance gets. It has each task at most once. */
public class KafkaStreamsAssignment {
    private final ProcessId processId;
    private final Map<TaskId, AssignedTask> tasks;
    private final @Nullable Instant followup;

    private KafkaStreamsAssignment(ProcessId processId, Map<TaskId, AssignedTask> tasks, @Nullable Instant followup) {
        this.processId = processId;
        this.tasks = tasks;
        this.followup = followup;
    }

    /** Copies the tasks; throws {@link IllegalStateException} if one is there both as active and as a standby. */
    public static KafkaStreamsAssignment of(ProcessId processId, Set<AssignedTask> assignment) {
        Map<TaskId, AssignedTask> tasks = new TreeMap<>();
        for (AssignedTask task : assignment) {
            if (tasks.put(task.id(), task) != null) {
                throw new IllegalStateException(
                        "Instance " + processId + " cannot both run task " + task.id() + " and be its standby");
            }
        }
        return new KafkaStreamsAssignment(processId, tasks, null);
    }

    /** A copy with which the instance asks for another rebalance at the given time. */
    public KafkaStreamsAssignment withFollowupRebalance(Instant rebalanceDeadline) {
        return new KafkaStreamsAssignment(processId, new TreeMap<>(tasks), Objects.requireNonNull(rebalanceDeadline));
    }

    /** The instance that gets the tasks. */
    public ProcessId processId() {
        return processId;
    }

    /** A view of the tasks that cannot be changed. */
    public Map<TaskId, AssignedTask> tasks() {
        return Collections.unmodifiableMap(tasks);
    }

    /** Adds a task, or changes its type. */
    public void assignTask(AssignedTask newTask) {
        tasks.put(newTask.id(), newTask);
    }

    /** Removes the task with this id, whatever its type. */
    public void removeTask(AssignedTask removedTask) {
        tasks.remove(removedTask.id());
    }

    /** When the instance asks for another rebalance. */
    public Optional<Instant> followupRebalanceDeadline() {
        return Optional.ofNullable(followup);
    }

    @Override
    public String toString() {
        return processId + ": " + tasks.values() + (followup == null ? "" : ", rebalance at " + followup);
    }

    /** A task, and what an instance does with it. */
    public static class AssignedTask {
        private final TaskId id;
        private final Type type;

        /** Whether an instance runs a task, or only keeps a copy of its state. */
        public enum Type {
            ACTIVE,
            STANDBY
        }

        /** Pairs a task with a type. */
        public AssignedTask(TaskId id, Type taskType) {
            this.id = id;
            this.type = taskType;
        }

        /** Identifies the task. */
        public TaskId id() {
            return id;
        }

        /** What the instance does with it. */
        public Type type() {
            return type;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof AssignedTask that && id.equals(that.id) && type == that.type;
        }

        @Override
        public int hashCode() {
            return Objects.hash(id, type);
        }

        @Override
        public String toString() {
            return type + " " + id;
        }
    }
}
