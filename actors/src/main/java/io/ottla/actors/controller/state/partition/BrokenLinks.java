package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.StallReport;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Decides which brokers give up their leaderships when Kafka connections between brokers make no progress (safety rule M11). */
final class BrokenLinks {
    private final Map<Link, Long> sinceMs =
            new TreeMap<>(Comparator.comparingInt(Link::low).thenComparingInt(Link::high));

    /** The other ends of each broker's broken links. */
    private final Map<Integer, Set<Integer>> broken = new HashMap<>();

    private Set<Integer> givingWay = Set.of();

    private record Link(int low, int high) {}

    /** Replaces the broken links by those of the newest reports. A link is broken if either end cannot reach the other. */
    void observe(Set<Integer> active, Map<Integer, StallReport> reports, long nowMs) {
        Set<Link> named = new HashSet<>();
        reports.forEach((broker, report) -> report.unreachable().stream()
                .filter(active::contains)
                .forEach(other -> named.add(new Link(Math.min(broker, other), Math.max(broker, other)))));
        sinceMs.keySet().retainAll(named);
        broken.clear();
        for (Link link : named) {
            sinceMs.putIfAbsent(link, nowMs);
            broken.computeIfAbsent(link.low(), _ -> new HashSet<>()).add(link.high());
            broken.computeIfAbsent(link.high(), _ -> new HashSet<>()).add(link.low());
        }
    }

    /** The brokers that count as cut off. Each has broken links to at least two brokers that have fewer broken links than it has. */
    Set<Integer> cutOff() {
        return broken.keySet().stream()
                .filter(broker -> othersOf(broker).stream()
                                .filter(other -> othersOf(other).size()
                                        < othersOf(broker).size())
                                .count()
                        >= 2)
                .collect(Collectors.toSet());
    }

    /**
     * Chooses one end of each link that has been broken since {@code sinceAtMostMs} or longer, and returns the chosen brokers. They give up
     * their leaderships. A single link does not show which end is faulty, but transactions wait while both ends lead.
     *
     * <p>An end may keep leading only if a third broker still fetches from it. If both ends may, the one that has kept leading so far does,
     * or else the one with the lower id.
     *
     * @param sick the brokers that give up their leaderships already; their links are skipped
     * @param followers for a broker, the in-sync followers of its partitions that would report a broken link
     */
    Set<Integer> oneEndOfEach(long sinceAtMostMs, Set<Integer> sick, IntFunction<Set<Integer>> followers) {
        Set<Integer> before = givingWay;
        Set<Integer> leaving = new HashSet<>(sick);
        sinceMs.forEach((link, since) -> {
            if (since > sinceAtMostMs || leaving.contains(link.low()) || leaving.contains(link.high())) {
                return;
            }
            int first = before.contains(link.low()) ? link.low() : link.high();
            int second = first == link.low() ? link.high() : link.low();
            if (isReached(second, leaving, followers)) {
                leaving.add(first);
            } else if (isReached(first, leaving, followers)) {
                leaving.add(second);
            }
        });
        leaving.removeAll(sick);
        givingWay = leaving;
        return leaving;
    }

    private boolean isReached(int broker, Set<Integer> leaving, IntFunction<Set<Integer>> followers) {
        return followers.apply(broker).stream()
                .anyMatch(follower ->
                        !leaving.contains(follower) && !othersOf(broker).contains(follower));
    }

    /** The other ends of this broker's broken links. */
    Set<Integer> othersOf(int broker) {
        return broken.getOrDefault(broker, Set.of());
    }
}
