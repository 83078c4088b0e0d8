package org.apache.kafka.streams.processor.assignment;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.common.Configurable;

/** Distributes tasks over the instances of an application. It runs in the leader of the group. */
public interface TaskAssignor extends Configurable {
    /** Why an assignment cannot be used. */
    enum AssignmentError {
        /** It can be used. */
        NONE,
        /** Two instances would run the same task. */
        ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES,
        /** A task without stores has a standby. */
        INVALID_STANDBY_TASK,
        /** An instance of the group is left out. */
        MISSING_PROCESS_ID,
        /** An instance is not in the group. */
        UNKNOWN_PROCESS_ID,
        /** A task is not in the topology. */
        UNKNOWN_TASK_ID
    }

    /** Decides the tasks of every instance. */
    TaskAssignment assign(ApplicationState applicationState);

    /** Hears how the tasks were divided among the consumers, and whether the assignment was valid. */
    default void onAssignmentComputed(
            GroupAssignment assignment, GroupSubscription subscription, AssignmentError error) {}

    @Override
    default void configure(Map<String, ?> configs) {}

    /** The decision of an assignor. */
    class TaskAssignment {
        private final Collection<KafkaStreamsAssignment> assignment;

        /** Takes one element for each instance, including those that get no task. */
        public TaskAssignment(Collection<KafkaStreamsAssignment> assignment) {
            this.assignment = assignment;
        }

        /** The share of each instance. */
        public Collection<KafkaStreamsAssignment> assignment() {
            return assignment;
        }
    }
}
