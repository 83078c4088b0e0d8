package io.ottla.streams.assignment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.assignment.TaskInfo;
import org.apache.kafka.streams.processor.assignment.TaskTopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds standbys to the least loaded instances, and keeps the copies of a task apart by their client tags. */
public final class StandbyPlacement {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyPlacement.class);

    private final ApplicationState state;
    private final List<Seat> seats;
    private final Map<String, Long> valuesByTag = new HashMap<>();

    /** Works on the given map, and adds the instances that it lacks. */
    public StandbyPlacement(ApplicationState state, Map<ProcessId, KafkaStreamsAssignment> shares) {
        this.state = state;
        seats = Seat.all(state, shares);
        for (String tag : state.assignmentConfigs().rackAwareAssignmentTags()) {
            valuesByTag.put(tag, Seat.valuesOf(tag, seats));
        }
    }

    /** Places first the standbys that the tags allow, since they have fewer choices, and then the rest by load alone. */
    public void addStandbys() {
        int wanted = state.assignmentConfigs().numStandbyReplicas();
        Map<TaskId, Integer> missing = new TreeMap<>();
        for (TaskId task : withChangelogs(state)) {
            missing.put(task, add(task, wanted, true));
        }
        missing.replaceAll((task, count) -> add(task, count, false));
        missing.values().removeIf(count -> count == 0);
        warnOfMissing(missing.keySet());
    }

    /** The tasks that can have standbys, in order. */
    static List<TaskId> withChangelogs(ApplicationState state) {
        return state.allTasks().values().stream()
                .filter(task -> task.topicPartitions().stream().anyMatch(TaskTopicPartition::isChangelog))
                .map(TaskInfo::id)
                .sorted()
                .toList();
    }

    static void warnOfMissing(Set<TaskId> tasks) {
        if (!tasks.isEmpty()) {
            LOG.warn("{} tasks have fewer standbys than num.standby.replicas; start more instances", tasks.size());
        }
    }

    /** Returns how many of the standbys found no instance. */
    private int add(TaskId task, int count, boolean apart) {
        for (int left = count; left > 0; left--) {
            List<Seat> copies = seats.stream().filter(seat -> seat.has(task)).toList();
            Optional<Seat> chosen = seats.stream()
                    .filter(seat -> !seat.has(task) && (!apart || isApart(seat, copies)))
                    .min(Seat.BY_LOAD);
            if (chosen.isEmpty()) {
                return left;
            }
            chosen.get().take(task, AssignedTask.Type.STANDBY);
        }
        return 0;
    }

    /** A tag counts only while it has more values than the task has copies. */
    private boolean isApart(Seat seat, List<Seat> copies) {
        return valuesByTag.entrySet().stream()
                .filter(entry -> entry.getValue() > copies.size())
                .map(Map.Entry::getKey)
                .filter(tag -> seat.tag(tag).isPresent())
                .noneMatch(tag -> copies.stream().anyMatch(copy -> copy.tag(tag).equals(seat.tag(tag))));
    }
}
