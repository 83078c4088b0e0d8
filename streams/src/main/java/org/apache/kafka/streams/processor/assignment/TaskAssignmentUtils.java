package org.apache.kafka.streams.processor.assignment;

import io.ottla.streams.assignment.AssignmentCheck;
import io.ottla.streams.assignment.RackOptimizer;
import io.ottla.streams.assignment.StandbyPlacement;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.TaskAssignor.AssignmentError;
import org.apache.kafka.streams.processor.assignment.TaskAssignor.TaskAssignment;
import org.jspecify.annotations.Nullable;

/** Steps from which to build a {@link TaskAssignor}. Those that take a map of assignments change it. */
public final class TaskAssignmentUtils {
    private TaskAssignmentUtils() {}

    /** Which tasks an optimization may move, and at which costs. Immutable. */
    public static final class RackAwareOptimizationParams {
        private final ApplicationState state;
        private final OptionalInt trafficCost;
        private final OptionalInt nonOverlapCost;
        private final @Nullable SortedSet<TaskId> tasks;

        private RackAwareOptimizationParams(
                ApplicationState state,
                OptionalInt trafficCost,
                OptionalInt nonOverlapCost,
                @Nullable SortedSet<TaskId> tasks) {
            this.state = state;
            this.trafficCost = trafficCost;
            this.nonOverlapCost = nonOverlapCost;
            this.tasks = tasks;
        }

        /** Covers all assigned tasks, at the costs in the application's settings. */
        public static RackAwareOptimizationParams of(ApplicationState applicationState) {
            AssignmentConfigs settings = applicationState.assignmentConfigs();
            return new RackAwareOptimizationParams(
                    applicationState, settings.rackAwareTrafficCost(), settings.rackAwareNonOverlapCost(), null);
        }

        /** Covers only the tasks with stores. */
        public RackAwareOptimizationParams forStatefulTasks() {
            return forThose(TaskInfo::isStateful);
        }

        /** Covers only the tasks without stores. */
        public RackAwareOptimizationParams forStatelessTasks() {
            return forThose(task -> !task.isStateful());
        }

        /** Covers only the given tasks. */
        public RackAwareOptimizationParams forTasks(SortedSet<TaskId> tasksToOptimize) {
            return new RackAwareOptimizationParams(state, trafficCost, nonOverlapCost, new TreeSet<>(tasksToOptimize));
        }

        /** Sets the cost of reading a partition from another rack. Unlike in Kafka, the setting may then be absent. */
        public RackAwareOptimizationParams withTrafficCostOverride(int trafficCostOverride) {
            return new RackAwareOptimizationParams(state, OptionalInt.of(trafficCostOverride), nonOverlapCost, tasks);
        }

        /** Sets the cost of moving a task. Unlike in Kafka, the setting may then be absent. */
        public RackAwareOptimizationParams withNonOverlapCostOverride(int nonOverlapCostOverride) {
            return new RackAwareOptimizationParams(state, trafficCost, OptionalInt.of(nonOverlapCostOverride), tasks);
        }

        private RackAwareOptimizationParams forThose(Predicate<TaskInfo> wanted) {
            SortedSet<TaskId> chosen = new TreeSet<>();
            state.allTasks().values().stream().filter(wanted).forEach(task -> chosen.add(task.id()));
            return forTasks(chosen);
        }

        private RackOptimizer optimizer(Map<ProcessId, KafkaStreamsAssignment> assignments) {
            return new RackOptimizer(state, assignments, trafficCost, nonOverlapCost, tasks);
        }
    }

    /** A rule about moving standbys, for an assignor's own use. */
    @FunctionalInterface
    public interface MoveStandbyTaskPredicate {
        /** Whether the task's standby may go from one instance to the other. */
        boolean canMoveStandbyTask(
                KafkaStreamsState source,
                KafkaStreamsState destination,
                TaskId taskId,
                Map<ProcessId, KafkaStreamsAssignment> assignments);
    }

    /** Logs and returns the first fault of an assignment. A task that nobody runs is not a fault. */
    public static AssignmentError validateTaskAssignment(
            ApplicationState applicationState, TaskAssignment taskAssignment) {
        return AssignmentCheck.firstError(applicationState, taskAssignment.assignment());
    }

    /** Gives every instance the tasks that it had before the rebalance. */
    public static Map<ProcessId, KafkaStreamsAssignment> identityAssignment(ApplicationState applicationState) {
        Map<ProcessId, KafkaStreamsAssignment> assignments = new HashMap<>();
        applicationState.kafkaStreamsStates(false).forEach((id, instance) -> {
            KafkaStreamsAssignment same = KafkaStreamsAssignment.of(id, Set.of());
            instance.previousStandbyTasks()
                    .forEach(task -> same.assignTask(new AssignedTask(task, AssignedTask.Type.STANDBY)));
            instance.previousActiveTasks()
                    .forEach(task -> same.assignTask(new AssignedTask(task, AssignedTask.Type.ACTIVE)));
            assignments.put(id, same);
        });
        return assignments;
    }

    /**
     * Adds {@code num.standby.replicas} standbys of each task with a changelog. They go to the least loaded instances, first
     * to those whose {@code rack.aware.assignment.tags} differ from the other copies'.
     */
    public static void defaultStandbyTaskAssignment(
            ApplicationState applicationState, Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignments) {
        new StandbyPlacement(applicationState, kafkaStreamsAssignments).addStandbys();
    }

    /**
     * Exchanges active tasks so that traffic between racks and moves cost the least. Every instance keeps its number of them.
     * Does nothing if the strategy is {@code none}, or a cost or a rack is unknown. A task that moves to its standby leaves
     * a standby behind, which Kafka drops.
     */
    public static void optimizeRackAwareActiveTasks(
            RackAwareOptimizationParams optimizationParams,
            Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignments) {
        optimizationParams.optimizer(kafkaStreamsAssignments).moveActiveTasks();
    }

    /**
     * Exchanges standbys between pairs of instances where that costs less, under the same conditions. Unlike in Kafka, only
     * the chosen tasks move, and no move leaves the copies of a task with fewer different tags.
     */
    public static void optimizeRackAwareStandbyTasks(
            RackAwareOptimizationParams optimizationParams,
            Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignments) {
        optimizationParams.optimizer(kafkaStreamsAssignments).moveStandbys();
    }
}
