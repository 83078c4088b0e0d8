package io.ottla.streams.runtime;

import io.ottla.streams.assignment.PartitionCounts;
import io.ottla.streams.topology.Subtopology;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.TaskId;

/** The partition counts of all source topics, and the tasks of each announced endpoint. */
public record TaskMap(
        Map<String, Integer> partitions, Map<String, Set<TaskId>> active, Map<String, Set<TaskId>> standby) {
    /** The task map before the first assignment. */
    public static final TaskMap EMPTY = new TaskMap(Map.of(), Map.of(), Map.of());

    /** A task map to which endpoints can be added. */
    public static TaskMap of(Map<String, Integer> partitions) {
        return new TaskMap(partitions, new TreeMap<>(), new TreeMap<>());
    }

    /** What one task of a sub-topology reads. */
    public Set<TopicPartition> inputs(Subtopology part, int partition) {
        return partitions.entrySet().stream()
                .filter(topic -> partition < topic.getValue() && part.reads(topic.getKey()))
                .map(topic -> new TopicPartition(topic.getKey(), partition))
                .collect(Collectors.toSet());
    }

    /** A sub-topology has one task for each partition of its largest input. */
    public int taskCount(Subtopology part) {
        return PartitionCounts.largest(
                partitions.keySet().stream().filter(part::reads).collect(Collectors.toSet()), partitions);
    }
}
