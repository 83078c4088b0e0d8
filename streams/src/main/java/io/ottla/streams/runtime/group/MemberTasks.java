package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.runtime.restore.LocalTask;
import java.util.Collection;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.TaskId;

/** The tasks of a thread, as its {@link Membership} needs them. */
public interface MemberTasks {
    /** The open tasks, active or not. */
    Collection<LocalTask> open();

    /** The ids of the tasks that are assigned as active, running or not. */
    Set<TaskId> activeIds();

    /** The inputs whose tasks know where to read. */
    Set<TopicPartition> positionedInputs();

    /** Returns false if a rebalance postponed the commit. */
    boolean commit();

    /** Commits, and turns the active tasks that read one of these partitions into standbys. */
    void releaseReaders(Collection<TopicPartition> inputs);

    /** Commits, and turns these active tasks into standbys. */
    void release(Set<TaskId> ids);

    /** Closes what an assignment no longer has. */
    void retain(StickyAssignment.Share share, TaskMap taskMap);
}
