package org.apache.kafka.streams.processor.assignment;

import java.util.Set;
import org.apache.kafka.streams.processor.TaskId;

/** A task that needs an instance. */
public interface TaskInfo {
    /** Identifies the task. */
    TaskId id();

    /** Whether it has stores. */
    boolean isStateful();

    /** The names of its stores. */
    Set<String> stateStoreNames();

    /** Its inputs and changelogs. */
    Set<TaskTopicPartition> topicPartitions();
}
