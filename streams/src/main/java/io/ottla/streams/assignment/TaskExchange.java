package io.ottla.streams.assignment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongBiFunction;
import org.apache.kafka.streams.processor.TaskId;

/**
 * Finds the cheapest owners of tasks, such that each owner keeps its number of them. Each task is a unit that flows through
 * the gate of its group at one owner, and through that owner to the sink.
 */
final class TaskExchange {
    private final SortedMap<TaskId, Integer> owners;
    private final int[] counts;
    private final boolean bySubtopology;
    private final MinCostFlow network = new MinCostFlow();

    /**
     * Describes the present distribution.
     *
     * @param owners each task's owner, a number below {@code ownerCount}
     * @param bySubtopology whether no owner may have more than its proportion of any sub-topology, rounded up
     */
    TaskExchange(SortedMap<TaskId, Integer> owners, int ownerCount, boolean bySubtopology) {
        this.owners = owners;
        this.bySubtopology = bySubtopology;
        counts = new int[ownerCount];
        owners.values().forEach(owner -> counts[owner]++);
    }

    /** The new owners of the tasks that move. Of equally cheap solutions it takes one with the fewest moves. Call it once. */
    Map<TaskId, Integer> cheapestMoves(ToLongBiFunction<TaskId, Integer> cost) {
        MinCostFlow.Node sink = network.node();
        List<MinCostFlow.Node> exits = new ArrayList<>();
        for (int count : counts) {
            exits.add(network.nodeBefore(sink, count));
        }
        Map<TaskId, List<MinCostFlow.Edge>> choices = new TreeMap<>();
        for (List<TaskId> group : groups()) {
            List<MinCostFlow.Node> gates = new ArrayList<>();
            for (int owner = 0; owner < counts.length; owner++) {
                int proportion = (int) Math.ceil((double) counts[owner] * group.size() / owners.size());
                gates.add(network.nodeBefore(exits.get(owner), proportion));
            }
            for (TaskId task : group) {
                MinCostFlow.Node start = network.node();
                choices.put(task, connect(task, start, gates, cost));
                network.sendOne(start, sink);
            }
        }
        Map<TaskId, Integer> moves = new TreeMap<>();
        choices.forEach((task, edges) -> {
            for (int owner = 0; owner < counts.length; owner++) {
                if (edges.get(owner).isFull() && isMove(task, owner)) {
                    moves.put(task, owner);
                }
            }
        });
        return moves;
    }

    private List<MinCostFlow.Edge> connect(
            TaskId task, MinCostFlow.Node start, List<MinCostFlow.Node> gates, ToLongBiFunction<TaskId, Integer> cost) {
        // All moves together weigh less than one unit of cost, so they only break ties.
        long unit = owners.size() + 1L;
        List<MinCostFlow.Edge> edges = new ArrayList<>();
        for (int owner = 0; owner < counts.length; owner++) {
            long weight = cost.applyAsLong(task, owner) * unit + (isMove(task, owner) ? 1 : 0);
            edges.add(network.edge(start, gates.get(owner), 1, weight));
        }
        return edges;
    }

    private boolean isMove(TaskId task, int owner) {
        return !Objects.equals(owners.get(task), owner);
    }

    private Collection<List<TaskId>> groups() {
        Map<Integer, List<TaskId>> groups = new TreeMap<>();
        for (TaskId task : owners.keySet()) {
            groups.computeIfAbsent(bySubtopology ? task.subtopology() : 0, key -> new ArrayList<>())
                    .add(task);
        }
        return groups.values();
    }
}
