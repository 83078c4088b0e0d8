package org.apache.kafka.streams.processor.assignment;

import java.util.Map;
import org.apache.kafka.streams.processor.TaskId;

/** What the group's leader knows when it assigns tasks. */
public interface ApplicationState {
    /** The instances in the group. Their lags are known only if asked for, which costs a request to the brokers. */
    Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags);

    /** The leader's settings that concern the assignment. */
    AssignmentConfigs assignmentConfigs();

    /** Every task of the topology. */
    Map<TaskId, TaskInfo> allTasks();
}
