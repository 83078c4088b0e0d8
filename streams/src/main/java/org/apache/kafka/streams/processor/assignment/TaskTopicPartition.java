package org.apache.kafka.streams.processor.assignment;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** A partition that a task uses as an input, as a changelog, or as both. */
public interface TaskTopicPartition {
    /** The partition itself. */
    TopicPartition topicPartition();

    /** Whether the task processes its records. */
    boolean isSource();

    /** Whether a store of the task is restored from it. */
    boolean isChangelog();

    /** The racks of its replicas, if they are known. */
    Optional<Set<String>> rackIds();
}
