package io.ottla.connect.node;

import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Kafka Connect's start-up and rebalance metrics. A change of this node's units counts as a rebalance. Thread-safe. */
final class WorkerCounters {
    private final Map<String, Double> totals = new HashMap<>();
    private Set<Unit> units = Set.of();
    private long changedMs = Threads.nowMs();
    private int changes;

    synchronized void count(Message.Startup startup) {
        totals.merge(
                (startup.unit().hasTask() ? "task" : "connector")
                        + (startup.succeeded() ? "-startup-success-total" : "-startup-failure-total"),
                1.0,
                Double::sum);
    }

    synchronized void assigned(Set<Unit> next) {
        if (!next.equals(units)) {
            units = next;
            changedMs = Threads.nowMs();
            changes++;
        }
    }

    synchronized Map<String, Double> values() {
        Map<String, Double> values = new HashMap<>(totals);
        for (String kind : List.of("connector-startup-", "task-startup-")) {
            double successes = values.computeIfAbsent(kind + "success-total", _ -> 0.0);
            double failures = values.computeIfAbsent(kind + "failure-total", _ -> 0.0);
            values.put(kind + "attempts-total", successes + failures);
            values.put(kind + "success-percentage", successes / Math.max(1, successes + failures));
            values.put(kind + "failure-percentage", failures / Math.max(1, successes + failures));
        }
        values.put("rebalance-completed-rebalances-total", (double) changes);
        values.put("rebalance-time-since-last-rebalance-ms", (double) (Threads.nowMs() - changedMs));
        List.of("rebalancing", "rebalance-avg-time-ms", "rebalance-max-time-ms")
                .forEach(name -> values.put("rebalance-" + name, 0.0));
        return values;
    }
}
