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

/** Decides which brokers give way when Kafka connections between brokers stand still (safety rule M11). */
final class BrokenLinks {
    private final Map<Link, Long> sinceMs =
            new TreeMap<>(Comparator.comparingInt(Link::low).thenComparingInt(Link::high));

    /** The other ends of each broker's broken links. */
    private final Map<Integer, Set<Integer>> broken = new HashMap<>();

    private Set<Integer> givingWay = Set.of();

    private record Link(int low, int high) {}

    /** Takes the newest reports in. A link is broken if either end cannot reach the other. */
    void observe(Set<Integer> active, Map<Integer, StallReport> reports, long nowMs) {
        Set<Link> named = new HashSet<>();
        reports.forEach((broker, report) -> report.unreachable().stream()
                .filter(active::contains)
                .forEach(other -> named.add(new Link(Math.min(broker, other), Math.max(broker, other)))));
        sinceMs.keySet().retainAll(named);
        broken.clear();
        for (Link link : named) {
            sinceMs.putIfAbsent(link, nowMs);
            broken.computeIfAbsent(link.low(), unused -> new HashSet<>()).add(link.high());
            broken.computeIfAbsent(link.high(), unused -> new HashSet<>()).add(link.low());
        }
    }

    /** The brokers that have broken links to two brokers with fewer broken links. */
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
     * One end of each other link that has been broken since this time. The link does not show which end is sick, but transactions wait
     * while both ends lead. An end stays only if a third broker still copies from it. If both may stay, the one that has stayed
     * so far does, or else the lower id.
     *
     * @param sick the brokers that give way already
     * @param followers the brokers that are in sync with a partition that this one leads, and would report a broken link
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
