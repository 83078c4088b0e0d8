package io.ottla.console.monitor;

import io.ottla.parts.ClusterFacts;
import io.ottla.parts.Trouble;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Looks at this node's groups and transactions each time it runs, so that their troubles are known before anybody asks. */
public final class BacklogWatch implements Runnable {
    private final ClusterFacts facts;
    private final long patienceMs;
    private final LagGrowth lags = new LagGrowth();
    private Map<ClusterFacts.OpenTransaction, Long> openSinceMs = Map.of();
    private volatile List<Trouble> troubles = List.of();

    /** Has seen nothing yet. */
    public BacklogWatch(ClusterFacts facts, long patienceMs) {
        this.facts = facts;
        this.patienceMs = patienceMs;
    }

    /** What the last run found. Any thread. */
    public List<Trouble> troubles() {
        return troubles;
    }

    /** Blocks. A failure must not end the schedule, so it becomes a trouble. */
    @Override
    public synchronized void run() {
        long nowMs = System.currentTimeMillis();
        try {
            troubles = Stream.concat(
                            blocking(nowMs),
                            lags.add(nowMs, facts.stats().groups().offsets()).stream())
                    .toList();
        } catch (RuntimeException e) {
            troubles = List.of(new Trouble(Trouble.UNKNOWN, "groups and transactions", e.toString()));
        }
    }

    private Stream<Trouble> blocking(long nowMs) {
        Map<ClusterFacts.OpenTransaction, Long> open = new LinkedHashMap<>();
        facts.openTransactions().forEach(one -> open.put(one, openSinceMs.getOrDefault(one, nowMs)));
        openSinceMs = open;
        return open.entrySet().stream()
                .filter(entry -> nowMs - entry.getValue() >= patienceMs)
                .map(entry -> new Trouble(
                        Trouble.TRANSACTION,
                        entry.getKey().topic(),
                        "readers of committed records stop at offset "
                                + entry.getKey().offset() + " of partition "
                                + entry.getKey().partition(),
                        entry.getValue()));
    }
}
