package io.ottla.streams.assignment;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.assignment.TaskInfo;
import org.apache.kafka.streams.processor.assignment.TaskTopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges tasks between instances so that less is read from other racks (KIP-925). */
public final class RackOptimizer {
    private static final Logger LOG = LoggerFactory.getLogger(RackOptimizer.class);
    /** Each round visits every pair of instances, and later rounds gain little. */
    private static final int STANDBY_ROUNDS = 4;

    private final ApplicationState state;
    private final Map<TaskId, TaskInfo> tasks;
    private final Map<ProcessId, KafkaStreamsAssignment> shares;
    private final OptionalInt trafficCost;
    private final OptionalInt moveCost;
    private final @Nullable Set<TaskId> chosen;
    private final String strategy;

    /** Works on the given map, and moves only the chosen tasks, or any if that is null. */
    public RackOptimizer(
            ApplicationState state,
            Map<ProcessId, KafkaStreamsAssignment> shares,
            OptionalInt trafficCost,
            OptionalInt moveCost,
            @Nullable Set<TaskId> chosen) {
        this.state = state;
        this.tasks = state.allTasks();
        this.shares = shares;
        this.trafficCost = trafficCost;
        this.moveCost = moveCost;
        this.chosen = chosen;
        this.strategy = state.assignmentConfigs().rackAwareAssignmentStrategy();
    }

    /** Finds the cheapest owners. Throws {@link IllegalArgumentException} unless each task has exactly one now. */
    public void moveActiveTasks() {
        if (!isPossible(AssignedTask.Type.ACTIVE)) {
            return;
        }
        List<Seat> seats = Seat.all(state, shares);
        SortedMap<TaskId, Integer> owners = new TreeMap<>();
        for (int seat = 0; seat < seats.size(); seat++) {
            for (TaskId task : seats.get(seat).tasks(AssignedTask.Type.ACTIVE)) {
                if (isChosen(task) && owners.put(task, seat) != null) {
                    throw new IllegalArgumentException("Task " + task + " is active on two instances");
                }
            }
        }
        if (chosen != null && !owners.keySet().containsAll(chosen)) {
            throw new IllegalArgumentException("Assign all of " + chosen + " first; active are " + owners.keySet());
        }
        exchange(seats, owners, AssignedTask.Type.ACTIVE);
    }

    /** Lets pairs of instances exchange standbys, since no instance may get two copies of a task. */
    public void moveStandbys() {
        if (!isPossible(AssignedTask.Type.STANDBY)) {
            return;
        }
        List<Seat> seats = Seat.all(state, shares);
        boolean moved = true;
        for (int round = 0; moved && round < STANDBY_ROUNDS; round++) {
            moved = false;
            for (int first = 0; first < seats.size(); first++) {
                for (Seat second : seats.subList(first + 1, seats.size())) {
                    moved |= exchangeStandbys(seats.get(first), second, seats);
                }
            }
        }
    }

    private boolean exchangeStandbys(Seat first, Seat second, List<Seat> all) {
        if (first.instance().rackId().equals(second.instance().rackId())) {
            return false;
        }
        SortedMap<TaskId, Integer> owners = new TreeMap<>();
        movableStandbys(first, second, all).forEach(task -> owners.put(task, 0));
        movableStandbys(second, first, all).forEach(task -> owners.put(task, 1));
        return exchange(List.of(first, second), owners, AssignedTask.Type.STANDBY);
    }

    private List<TaskId> movableStandbys(Seat from, Seat to, List<Seat> all) {
        return from.tasks(AssignedTask.Type.STANDBY).stream()
                .filter(task -> isChosen(task) && !to.has(task) && staysApart(task, from, to, all))
                .toList();
    }

    /** Whether the copies of a task have as many different values of each tag after a move as before it. */
    private boolean staysApart(TaskId task, Seat from, Seat to, List<Seat> all) {
        return state.assignmentConfigs().rackAwareAssignmentTags().stream().allMatch(tag -> {
            List<Seat> before = all.stream().filter(seat -> seat.has(task)).toList();
            List<Seat> after =
                    before.stream().map(seat -> seat.equals(from) ? to : seat).toList();
            return Seat.valuesOf(tag, after) >= Seat.valuesOf(tag, before);
        });
    }

    /** Returns whether a task has moved. The owners are places in the list of seats. */
    private boolean exchange(List<Seat> seats, SortedMap<TaskId, Integer> owners, AssignedTask.Type type) {
        ToLongBiFunction<TaskId, Integer> cost = (task, seat) ->
                traffic(task, seats.get(seat), type) + (seat.equals(owners.get(task)) ? 0 : moveCost.getAsInt());
        boolean bySubtopology = strategy.equals(StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_BALANCE_SUBTOPOLOGY);
        Map<TaskId, Integer> moves = new TaskExchange(owners, seats.size(), bySubtopology).cheapestMoves(cost);
        moves.forEach((task, place) -> {
            Seat from = seats.get(Objects.requireNonNull(owners.get(task)));
            Seat to = seats.get(place);
            if (to.has(task)) {
                from.take(task, AssignedTask.Type.STANDBY);
            } else {
                from.drop(task, type);
            }
            to.take(task, type);
        });
        return !moves.isEmpty();
    }

    private long traffic(TaskId task, Seat seat, AssignedTask.Type type) {
        TaskInfo info = tasks.get(task);
        if (info == null) {
            throw new IllegalArgumentException("The topology has no task " + task);
        }
        String rack = seat.instance().rackId().orElseThrow();
        long remote = read(info, type)
                .filter(partition -> !racks(partition).contains(rack))
                .count();
        return remote * trafficCost.getAsInt();
    }

    private boolean isPossible(AssignedTask.Type type) {
        if (strategy.equals(StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_NONE)) {
            return false;
        }
        if (trafficCost.orElse(0) < 0 || moveCost.orElse(0) < 0) {
            throw new IllegalArgumentException("The costs of a rack-aware assignment must not be negative");
        }
        Optional<String> obstacle = obstacle(type);
        obstacle.ifPresent(reason -> LOG.warn("{} tasks are placed without regard to racks: {}", type, reason));
        return obstacle.isEmpty();
    }

    private Optional<String> obstacle(AssignedTask.Type type) {
        if (trafficCost.isEmpty() || moveCost.isEmpty()) {
            return Optional.of("set both " + StreamsConfig.RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_CONFIG + " and "
                    + StreamsConfig.RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_CONFIG);
        }
        return state.kafkaStreamsStates(false).values().stream()
                .filter(instance -> instance.rackId().isEmpty())
                .map(instance -> "instance " + instance.processId() + " has no client.rack")
                .findFirst()
                .or(() -> tasks.values().stream()
                        .flatMap(task -> read(task, type))
                        .filter(partition -> racks(partition).isEmpty())
                        .map(partition -> "the racks of " + partition.topicPartition() + " are unknown")
                        .findFirst());
    }

    private boolean isChosen(TaskId task) {
        return chosen == null || chosen.contains(task);
    }

    /** A standby reads only changelogs. */
    private static Stream<TaskTopicPartition> read(TaskInfo task, AssignedTask.Type type) {
        return task.topicPartitions().stream()
                .filter(partition -> type == AssignedTask.Type.ACTIVE || partition.isChangelog());
    }

    private static Set<String> racks(TaskTopicPartition partition) {
        return partition.rackIds().orElse(Set.of());
    }
}
