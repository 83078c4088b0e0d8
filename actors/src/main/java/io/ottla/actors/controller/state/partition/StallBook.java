package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.StallReport;
import io.ottla.limits.retry.Backoff;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Which brokers and replicas cannot serve although they answer heartbeats, and when they may lead again (safety rule M11). It is not
 * journaled: a new controller learns it from the next heartbeats.
 */
public final class StallBook {
    /** A book that stays empty, for rules that know of no stall. */
    static final StallBook NONE = new StallBook();

    private static final long LONGEST_REST_MS = 600_000;

    /** After this time without a stall since the end of its rest, a broker's next rest is the shortest one again. */
    private static final long CALM_MS = 1_800_000;

    private static final String PORT = "its Kafka connections to other brokers stand still";
    private static final String LINK =
            "its Kafka connections to one other broker stand still, and only one of the two can lead";
    private static final String DISK = "a log directory is stalled";

    private final Map<Integer, Stall> stalled = new TreeMap<>();
    private final Map<Integer, Rest> rests = new HashMap<>();
    private final BrokenLinks links = new BrokenLinks();
    private Map<Integer, Set<TopicPlace>> damaged = Map.of();
    private long nowMs;

    /**
     * One broker's stall.
     *
     * @param whole whether all replicas of the broker are stalled
     * @param replicas all replicas that the broker has named during this stall. They accumulate, because it names only those still in an
     *     ISR
     */
    private record Stall(String why, boolean whole, Set<TopicPlace> replicas) {}

    private record Rest(long lengthMs, long untilMs) {}

    /**
     * Replaces the stalls by those of the newest reports. If most brokers are stalled together, none counts as stalled: they share a cause,
     * and no move helps.
     *
     * @param active the brokers that may lead
     * @param reports the reports of the active brokers that have named a stall
     * @param followers for a broker, the in-sync followers of its partitions
     * @param stallMs how long something must stand still to be a stall; a broker's first rest is twice as long
     */
    public void observe(
            Set<Integer> active,
            Map<Integer, StallReport> reports,
            IntFunction<Set<Integer>> followers,
            long stallMs,
            long now) {
        nowMs = now;
        Map<Integer, Stall> found = new HashMap<>();
        reports.forEach((broker, report) -> {
            if (report.disks() != StallReport.Disks.NONE) {
                found.put(broker, ofDisks(broker, report));
            }
        });
        links.observe(active, reports, now);
        links.cutOff().forEach(broker -> found.put(broker, new Stall(PORT, true, new HashSet<>())));
        // Wait a third of stallMs. If a second broker cannot reach the same port, it reports that within this time,
        // which shows the faulty end.
        links.oneEndOfEach(now - stallMs / 3, found.keySet(), followers)
                .forEach(broker -> found.put(broker, new Stall(LINK, false, new HashSet<>())));
        // Ignore the stalls if most brokers have one. A broker counts half if only some of its directories are stalled.
        if (found.values().stream()
                        .mapToInt(stall -> stall.why().equals(DISK) && !stall.whole() ? 1 : 2)
                        .sum()
                > active.size()) {
            found.clear();
        }
        rests.values().removeIf(rest -> now - rest.untilMs() > CALM_MS);
        found.keySet().forEach(broker -> rest(broker, stallMs));
        stalled.clear();
        stalled.putAll(found);
    }

    private Stall ofDisks(int broker, StallReport report) {
        Stall before = stalled.get(broker);
        Set<TopicPlace> replicas = before == null ? new HashSet<>() : before.replicas();
        report.replicas().forEach(replica -> replicas.add(new TopicPlace(replica.topicId(), replica.partition())));
        return new Stall(DISK, report.disks() == StallReport.Disks.ALL, replicas);
    }

    /** Sets when a stalled broker may lead again. The rest counts from the last moment of the stall, and doubles with each new stall. */
    private void rest(int broker, long stallMs) {
        Rest before = rests.get(broker);
        long lastMs = before == null ? 0 : before.lengthMs();
        Backoff pace = new Backoff(Math.min(2 * stallMs, LONGEST_REST_MS), LONGEST_REST_MS);
        long lengthMs = stalled.containsKey(broker) ? lastMs : pace.nextMs(lastMs);
        rests.put(broker, new Rest(lengthMs, nowMs + lengthMs));
    }

    /** The stalled brokers, each with the reason. */
    public Map<Integer, String> reasons() {
        Map<Integer, String> reasons = new TreeMap<>();
        stalled.forEach((broker, stall) -> reasons.put(broker, stall.why()));
        return reasons;
    }

    /** Whether nothing of this broker is stalled. */
    public boolean isWell(int broker) {
        return !stalled.containsKey(broker);
    }

    /** Whether {@code broker} gives up its leaderships because of a broken link, and its link to {@code other} is broken. */
    boolean givesWayTo(int broker, int other) {
        return givesWayOverLink(broker) && links.othersOf(broker).contains(other);
    }

    /** Whether this broker gives its leaderships away for a single broken link. It still follows the brokers that it reaches. */
    boolean givesWayOverLink(int broker) {
        Stall stall = stalled.get(broker);
        return stall != null && stall.why().equals(LINK);
    }

    /** Whether this broker's replica of the partition cannot serve. */
    public boolean isStalled(int broker, TopicPlace partition) {
        Stall stall = stalled.get(broker);
        return stall != null && (stall.whole() || stall.replicas().contains(partition));
    }

    /** Records which replicas of each broker are damaged now (safety rule R11). */
    public void observeDamage(Map<Integer, Set<TopicPlace>> byBroker) {
        damaged = byBroker;
    }

    /** Whether the leadership of this partition may be given back to this broker. */
    boolean mayLeadAgain(int broker, TopicPlace partition) {
        Rest rest = rests.get(broker);
        return isWell(broker)
                && (rest == null || nowMs >= rest.untilMs())
                && !damaged.getOrDefault(broker, Set.of()).contains(partition);
    }
}
