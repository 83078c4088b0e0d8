package io.ottla.streams.assignment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.assignment.TaskAssignor.AssignmentError;
import org.apache.kafka.streams.processor.assignment.TaskInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what makes the decision of a task assignor unusable. */
public final class AssignmentCheck {
    private static final Logger LOG = LoggerFactory.getLogger(AssignmentCheck.class);

    private AssignmentCheck() {}

    /** Logs and returns the first fault. Faults of tasks come before those of instances. */
    public static AssignmentError firstError(ApplicationState state, Collection<KafkaStreamsAssignment> shares) {
        AssignmentError error = ofTasks(state.allTasks(), shares);
        return error == AssignmentError.NONE
                ? ofInstances(state.kafkaStreamsStates(false).keySet(), shares)
                : error;
    }

    private static AssignmentError ofTasks(Map<TaskId, TaskInfo> known, Collection<KafkaStreamsAssignment> shares) {
        Set<TaskId> running = new HashSet<>();
        List<TaskId> statelessStandbys = new ArrayList<>();
        for (KafkaStreamsAssignment share : shares) {
            for (AssignedTask task : share.tasks().values()) {
                TaskInfo info = known.get(task.id());
                if (info == null) {
                    return refuse(AssignmentError.UNKNOWN_TASK_ID, "the topology has no task " + task.id());
                }
                if (task.type() == AssignedTask.Type.ACTIVE && !running.add(task.id())) {
                    return refuse(
                            AssignmentError.ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES,
                            "two instances would run task " + task.id());
                }
                if (task.type() == AssignedTask.Type.STANDBY && !info.isStateful()) {
                    statelessStandbys.add(task.id());
                }
            }
        }
        return statelessStandbys.isEmpty()
                ? AssignmentError.NONE
                : refuse(
                        AssignmentError.INVALID_STANDBY_TASK, "tasks " + statelessStandbys + " have no stores to copy");
    }

    private static AssignmentError ofInstances(Set<ProcessId> members, Collection<KafkaStreamsAssignment> shares) {
        Set<ProcessId> named =
                shares.stream().map(KafkaStreamsAssignment::processId).collect(Collectors.toSet());
        if (named.equals(members)) {
            return AssignmentError.NONE;
        }
        return refuse(
                named.containsAll(members) ? AssignmentError.UNKNOWN_PROCESS_ID : AssignmentError.MISSING_PROCESS_ID,
                "it names the instances " + named + ", but the group has " + members);
    }

    private static AssignmentError refuse(AssignmentError error, String reason) {
        LOG.error("The task assignor's result cannot be used ({}): {}", error, reason);
        return error;
    }
}
