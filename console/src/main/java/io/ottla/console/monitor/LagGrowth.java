package io.ottla.console.monitor;

import io.ottla.parts.Trouble;
import io.ottla.web.metrics.BrokerStats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the groups whose lag in a topic has only grown over the last {@link #STEPS} samples. Not thread-safe. */
public final class LagGrowth {
    /** The intervals between the samples that are compared. */
    public static final int STEPS = 10;

    static final int MAX_SERIES = 5_000;

    /** A consumer that keeps up may sit before a transaction marker for ever. */
    private static final long HARMLESS_LAG = 1;

    /** Commits that drift against the samples look like growth, but of far less than a tenth of the writes. */
    private static final int WRITES_PER_GROWTH = 10;

    private Map<Key, Run> runs = Map.of();

    private record Key(String group, String topic) {}

    /** Sums over partitions. The lag is -1 if it is unknown in one of them. */
    private record Position(long lag, long committed) {
        Position plus(Position other) {
            return new Position(ClusterSample.addLags(lag, other.lag), committed + other.committed);
        }
    }

    /** The last positions of a series in which the lag has not fallen. {@code raised} says whether it was in trouble at the last sample. */
    private record Run(long sinceMs, Deque<Position> positions, boolean raised) {}

    /** Takes the next sample of all offsets, and returns the groups in trouble. */
    List<Trouble> add(long nowMs, List<BrokerStats.GroupOffset> offsets) {
        Map<Key, Position> current = new LinkedHashMap<>();
        for (BrokerStats.GroupOffset offset : offsets) {
            long lag = offset.lag().orElse(-1);
            current.merge(
                    new Key(offset.group(), offset.topic()),
                    new Position(lag == HARMLESS_LAG ? 0 : lag, offset.committedOffset()),
                    Position::plus);
        }
        Map<Key, Run> next = new HashMap<>();
        List<Trouble> troubles = new ArrayList<>();
        current.forEach((key, now) -> {
            if (now.lag() > 0 && next.size() < MAX_SERIES) {
                Run run = extend(runs.get(key), now, nowMs);
                Optional<Trouble> trouble = trouble(key, run);
                next.put(key, new Run(run.sinceMs(), run.positions(), trouble.isPresent()));
                trouble.ifPresent(troubles::add);
            }
        });
        runs = next;
        return troubles;
    }

    /** The topic of a trouble that this class has found. Its reason starts with it, and a topic's name has no colon. */
    public static String topicOf(Trouble lag) {
        return lag.reason().replaceFirst(":.*", "");
    }

    private static Run extend(@Nullable Run before, Position now, long nowMs) {
        Run run = before == null || now.lag() < before.positions().getLast().lag()
                ? new Run(nowMs, new ArrayDeque<>(), false)
                : before;
        run.positions().addLast(now);
        if (run.positions().size() > STEPS + 1) {
            run.positions().removeFirst();
        }
        return run;
    }

    private static Optional<Trouble> trouble(Key key, Run run) {
        Position first = run.positions().getFirst();
        Position last = run.positions().getLast();
        long growth = last.lag() - first.lag();
        long read = last.committed() - first.committed();
        boolean grows = run.positions().size() > STEPS && growth > 0 && growth >= (growth + read) / WRITES_PER_GROWTH;
        // A topic that falls quiet does not mend a group that commits nothing.
        if (!grows && !(run.raised() && read == 0)) {
            return Optional.empty();
        }
        String reason = key.topic() + ": it is " + last.lag() + " offsets behind, and "
                + (read == 0 ? "commits nothing" : "reads less than is written");
        return Optional.of(new Trouble(Trouble.LAG, key.group(), reason, run.sinceMs()));
    }
}
