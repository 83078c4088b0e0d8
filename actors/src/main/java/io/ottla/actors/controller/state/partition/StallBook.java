package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.StallReport;
import io.ottla.actors.time.Backoff;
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
    /** A book that is never told anything. */
    static final StallBook NONE = new StallBook();

    private static final long LONGEST_REST_MS = 600_000;

    /** A broker that has been well for so long after its rest begins with the shortest one again. */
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

    /** {@code replicas} keeps those that were named earlier in this stall: a broker names only the ones that are in an ISR. */
    private record Stall(String why, boolean whole, Set<TopicPlace> replicas) {}

    private record Rest(long lengthMs, long untilMs) {}

    /**
     * Takes the newest reports in. If most brokers are stalled together, none counts as stalled: they share a cause, and no move helps.
     *
     * @param active the brokers that may lead
     * @param reports of those among them that have named a stall
     * @param followers the brokers that are in sync with a partition that this one leads
     * @param stallMs the first rest is twice as long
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
        // A second broker that misses the same port says so within this time, and that shows the sick end.
        links.oneEndOfEach(now - stallMs / 3, found.keySet(), followers)
                .forEach(broker -> found.put(broker, new Stall(LINK, false, new HashSet<>())));
        // A broker with well directories counts as half a stalled one.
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

    /** The rest counts from the last moment of a stall, and doubles with each new one. */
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

    /** Whether this broker has a broken link to that one, and gives its leaderships away for it. */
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

    /** Takes in which replicas of each broker are damaged now (safety rule R11). */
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
