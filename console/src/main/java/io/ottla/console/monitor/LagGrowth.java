package io.ottla.console.monitor;

import io.ottla.parts.Trouble;
import io.ottla.web.metrics.BrokerStats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the groups whose lag in a topic has only grown over the last {@link #STEPS} samples, or whose members have left a lag behind. It
 * follows only those that may be such, so groups that rest take no place. Not thread-safe.
 */
public final class LagGrowth {
    /** The intervals between the samples that are compared. */
    public static final int STEPS = 10;
    /** Begins the part of a reason that names the partition with most of the lag. */
    static final String HOT = "; partition ";

    static final int MAX_SERIES = 50_000;
    /** A consumer that keeps up may sit before a transaction marker for ever. */
    private static final long HARMLESS_LAG = 1;
    /** Commits that drift against the samples look like growth, but of far less than a tenth of the writes. */
    private static final int WRITES_PER_GROWTH = 10;

    private static final int HOT_PERCENT = 80;

    private Map<Key, Position> previous = Map.of();
    private Map<Key, Run> runs = Map.of();

    private record Key(String group, String topic) {}

    /** Sums over partitions, and the partition with the highest lag. The lag is -1 if it is unknown in one of them. */
    private record Position(long lag, long committed, boolean hasMembers, int partitions, int worst, long worstLag) {
        Position plus(Position other) {
            Position higher = other.worstLag > worstLag ? other : this;
            return new Position(
                    ClusterSample.addLags(lag, other.lag),
                    committed + other.committed,
                    hasMembers,
                    partitions + other.partitions,
                    higher.worst,
                    higher.worstLag);
        }
    }

    /**
     * The last positions of a series in which the lag has not fallen.
     *
     * @param raised whether it was in trouble at the last sample
     */
    private record Run(long sinceMs, Deque<Position> positions, boolean raised) {}

    /**
     * Takes the next sample, and returns the groups in trouble.
     *
     * @param whole false if it may lack groups, which then stay as they were
     */
    List<Trouble> add(long nowMs, BrokerStats.Groups groups, boolean whole) {
        Map<Key, Position> current = positions(groups);
        Map<Key, Run> next = new HashMap<>();
        if (!whole) {
            next.putAll(runs);
            next.keySet().removeAll(current.keySet());
        }
        int unwatched = 0;
        for (var pair : current.entrySet()) {
            Run run = extend(runs.get(pair.getKey()), previous.get(pair.getKey()), pair.getValue(), nowMs);
            if (run != null && next.size() < MAX_SERIES) {
                next.put(pair.getKey(), run);
            } else if (run != null) {
                unwatched++;
            }
        }
        previous = current;
        runs = next;
        List<Trouble> troubles = new ArrayList<>();
        if (unwatched > 0) {
            troubles.add(new Trouble(
                    Trouble.UNKNOWN,
                    "groups",
                    "the lag of " + unwatched + " pairs of group and topic rises and is not followed"));
        }
        next.entrySet().stream()
                .filter(pair -> pair.getValue().raised())
                .forEach(pair -> troubles.add(trouble(pair.getKey(), pair.getValue())));
        return troubles;
    }

    private static Map<Key, Position> positions(BrokerStats.Groups groups) {
        Map<Key, Position> sums = new HashMap<>();
        for (BrokerStats.GroupOffset offset : groups.offsets()) {
            long lag = offset.lag().orElse(-1);
            sums.merge(
                    new Key(offset.group(), offset.topic()),
                    new Position(
                            lag == HARMLESS_LAG ? 0 : lag,
                            offset.committedOffset(),
                            groups.members().getOrDefault(offset.group(), 0) > 0,
                            1,
                            offset.partition(),
                            lag),
                    Position::plus);
        }
        return sums;
    }

    /** The topic of a trouble that this class has found. Its reason starts with it, and a topic's name has no colon. */
    public static String topicOf(Trouble lag) {
        return lag.reason().replaceFirst(":.*", "");
    }

    /** Null if there is nothing to follow. A reset moves the offsets back, and begins the trend anew. */
    private static @Nullable Run extend(@Nullable Run known, @Nullable Position last, Position now, long nowMs) {
        Position before = known == null ? last : known.positions().getLast();
        if (before == null || before.lag() < 0 || now.lag() <= 0 || now.committed() < before.committed()) {
            return null;
        }
        boolean left = before.hasMembers() && !now.hasMembers();
        boolean fell = now.lag() < before.lag();
        if (!left && (fell || (known == null && now.lag() == before.lag()))) {
            return null;
        }
        Run run = known == null || fell ? new Run(nowMs, new ArrayDeque<>(List.of(before)), false) : known;
        run.positions().addLast(now);
        if (run.positions().size() <= STEPS) {
            return run;
        }
        if (run.positions().size() > STEPS + 1) {
            run.positions().removeFirst();
        }
        Position first = run.positions().getFirst();
        long growth = now.lag() - first.lag();
        long read = now.committed() - first.committed();
        boolean grows = growth > 0 && growth >= (growth + read) / WRITES_PER_GROWTH;
        boolean deserted =
                first.hasMembers() && run.positions().stream().skip(1).noneMatch(Position::hasMembers);
        // A topic that falls quiet does not mend a group that commits nothing.
        boolean raised = grows || deserted || (run.raised() && (read == 0 || !now.hasMembers()));
        boolean rests = growth == 0 && !(first.hasMembers() && !now.hasMembers());
        return raised || !rests ? new Run(run.sinceMs(), run.positions(), raised) : null;
    }

    private static Trouble trouble(Key key, Run run) {
        Position last = run.positions().getLast();
        boolean reads = last.committed()
                > run.positions().stream().skip(1).findFirst().orElseThrow().committed();
        long percent = 100 * last.worstLag() / last.lag();
        String reason = key.topic() + ": it is " + last.lag() + " offsets behind, and "
                + (reads ? "reads less than is written" : "commits nothing")
                + (last.hasMembers() && last.partitions() > 1 && percent >= HOT_PERCENT
                        ? HOT + last.worst() + " has " + percent + " % of that"
                        : "");
        return new Trouble(Trouble.LAG, key.group(), reason, run.sinceMs());
    }
}
