package org.apache.kafka.streams.processor.assignment;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.state.HostInfo;

/** One instance of the application, as it joined the rebalance. The methods about lag need a state with lags. */
public interface KafkaStreamsState {
    /** Identifies the instance. */
    ProcessId processId();

    /** How many of its threads take tasks. */
    int numProcessingThreads();

    /** One id for the consumer of each thread. */
    SortedSet<String> consumerClientIds();

    /** The tasks that it ran before this rebalance. */
    SortedSet<TaskId> previousActiveTasks();

    /** The tasks whose state it had without running them. */
    SortedSet<TaskId> previousStandbyTasks();

    /** How many changelog records it would have to restore to run a stateful task. */
    long lagFor(TaskId task);

    /** The stateful tasks that one of its consumers had, beginning with the smallest lag. */
    SortedSet<TaskId> prevTasksByLag(String consumerClientId);

    /** The result of {@link #lagFor} for every stateful task. */
    Map<TaskId, Long> statefulTasksToLagSums();

    /** Its {@code application.server}. */
    Optional<HostInfo> hostInfo();

    /** Its {@code client.tag.*} settings, without the prefix. */
    Map<String, String> clientTags();

    /** Its {@code client.rack}. */
    Optional<String> rackId();
}
