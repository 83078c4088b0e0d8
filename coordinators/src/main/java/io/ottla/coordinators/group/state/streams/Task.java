package io.ottla.coordinators.group.state.streams;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** One partition of a subtopology. */
public record Task(String subtopology, int partition) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
        int order = subtopology.compareTo(other.subtopology);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    /** The partitions of these tasks by subtopology, as requests and records list them. */
    public static SortedMap<String, List<Integer>> bySubtopology(SortedSet<Task> tasks) {
        SortedMap<String, List<Integer>> grouped = new TreeMap<>();
        tasks.forEach(task -> grouped.computeIfAbsent(task.subtopology, id -> new ArrayList<>())
                .add(task.partition));
        return grouped;
    }

    @Override
    public String toString() {
        return subtopology + "_" + partition;
    }
}
