package io.ottla.coordinators.group.state.streams;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Spreads tasks over takers in proportion to their weights. Each taker gets its exact share, rounded up or down.
 *
 * <p>The caller first offers tasks to the takers that it prefers, and then has the rest filled in.
 */
final class Spread {
    private final List<Task> tasks;
    private final SortedMap<String, Integer> weights;
    private final long totalWeight;
    private final Map<String, Integer> loads = new HashMap<>();
    private final Map<Task, String> takers = new HashMap<>();

    /** How many more takers may round their share up. */
    private long roundUps;

    Spread(List<Task> tasks, SortedMap<String, Integer> weights) {
        this.tasks = tasks;
        this.weights = weights;
        this.totalWeight = weights.values().stream().mapToLong(weight -> weight).sum();
        this.roundUps = tasks.size()
                - weights.keySet().stream()
                        .mapToLong(taker -> share(taker) / totalWeight)
                        .sum();
    }

    /** Offers low partitions first, so that a taker with too many tasks keeps some of each subtopology. */
    Spread prefer(Function<Task, List<String>> preferred) {
        for (Task task :
                tasks.stream().sorted(Comparator.comparingInt(Task::partition)).toList()) {
            for (String taker : preferred.apply(task)) {
                if (!takers.containsKey(task) && weights.containsKey(taker) && hasRoom(taker)) {
                    give(task, taker);
                }
            }
        }
        return this;
    }

    /** Gives each remaining task to the least loaded taker, and returns the takers of all tasks. */
    Map<Task, String> fill() {
        PriorityQueue<String> open =
                new PriorityQueue<>(Comparator.comparingDouble((String taker) -> (double) load(taker) / weight(taker))
                        .thenComparing(Comparator.naturalOrder()));
        open.addAll(weights.keySet());
        for (Task task : tasks) {
            while (!takers.containsKey(task)) {
                String taker = open.remove();
                if (hasRoom(taker)) {
                    give(task, taker);
                    open.add(taker);
                }
            }
        }
        return takers;
    }

    private boolean hasRoom(String taker) {
        return fitsBelowShare(taker) || (roundUps > 0 && load(taker) * totalWeight < share(taker));
    }

    private boolean fitsBelowShare(String taker) {
        return (load(taker) + 1) * totalWeight <= share(taker);
    }

    private void give(Task task, String taker) {
        if (!fitsBelowShare(taker)) {
            roundUps--;
        }
        loads.merge(taker, 1, Integer::sum);
        takers.put(task, taker);
    }

    /** The exact share, times the total weight. */
    private long share(String taker) {
        return (long) tasks.size() * weight(taker);
    }

    private int weight(String taker) {
        return weights.getOrDefault(taker, 0);
    }

    private int load(String taker) {
        return loads.getOrDefault(taker, 0);
    }
}
