package io.ottla.console.monitor;

import io.ottla.parts.ClusterFacts;
import io.ottla.parts.Trouble;
import io.ottla.web.metrics.BrokerStats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Looks at this node's groups and transactions each time it runs, so that their troubles are known before anybody asks. */
public final class BacklogWatch implements Runnable {
    /** As in the alert rule OttlaQueueWithoutWorkers. */
    private static final long UNATTENDED_MS = 900_000;

    private final ClusterFacts facts;
    private final long patienceMs;
    private final LagGrowth lags = new LagGrowth();
    private Map<ClusterFacts.OpenTransaction, Long> openSinceMs = Map.of();
    private int partialSamples;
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
            BrokerStats.Groups groups = facts.stats().groups();
            int missing = groups.counts()
                    .map(counts -> counts.byProtocol().values().stream().reduce(0, Integer::sum)
                            - groups.members().size())
                    .orElse(0);
            partialSamples = missing > 0 ? partialSamples + 1 : 0;
            Stream<Trouble> unseen = partialSamples > LagGrowth.STEPS
                    ? Stream.of(new Trouble(
                            Trouble.UNKNOWN,
                            "groups",
                            missing + " groups do not answer in time, or the heap has no room for their offsets"))
                    : Stream.empty();
            troubles = Stream.of(
                            unseen,
                            blocking(nowMs),
                            queues(groups),
                            lags
                                    .add(
                                            nowMs,
                                            groups,
                                            missing <= 0 && groups.counts().isPresent())
                                    .stream())
                    .flatMap(some -> some)
                    .toList();
        } catch (RuntimeException e) {
            troubles = List.of(new Trouble(Trouble.UNKNOWN, "groups and transactions", e.toString()));
        }
    }

    /** A reason begins with the topic, as that of a lag does. */
    static Stream<Trouble> queues(BrokerStats.Groups groups) {
        Map<List<String>, Long> letters = new LinkedHashMap<>();
        Map<List<String>, Long> agesMs = new LinkedHashMap<>();
        groups.offsets()
                .forEach(one -> one.jobs().ifPresent(jobs -> {
                    List<String> queue = List.of(one.group(), one.topic());
                    jobs.deadLetters()
                            .filter(open -> open > 0)
                            .ifPresent(open -> letters.merge(queue, open, Long::sum));
                    long ageMs = jobs.oldestAgeMs().orElse(0);
                    if (jobs.waiting() > 0
                            && ageMs > UNATTENDED_MS
                            && groups.members().getOrDefault(one.group(), 0) == 0) {
                        agesMs.merge(queue, ageMs, Math::max);
                    }
                }));
        return Stream.concat(
                agesMs.entrySet().stream()
                        .map(age -> ofQueue(
                                Trouble.QUEUE,
                                age.getKey(),
                                "its oldest job has waited for " + age.getValue() / 60_000 + " minutes")),
                letters.entrySet().stream()
                        .map(open -> ofQueue(
                                Trouble.DEAD_LETTERS,
                                open.getKey(),
                                open.getValue() + " are neither redriven nor dismissed")));
    }

    private static Trouble ofQueue(String kind, List<String> queue, String reason) {
        return new Trouble(kind, queue.getFirst(), queue.getLast() + ": " + reason);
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
