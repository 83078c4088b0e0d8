package io.ottla.mirror.link;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Decides whether a mirror has everything that its source will ever have. */
final class PromoteRule {
    /** How long a source that cannot be frozen must take no writes. */
    static final Duration QUIET = Duration.ofSeconds(3);

    private static final long MAX_LAG_AT_FREEZE = 10_000;

    private final Map<TopicPartition, Seen> seen = new HashMap<>();

    private record Seen(long end, long sinceNanos) {}

    /** The high watermarks of both sides and the source's last stable offset; -1 if unknown. */
    record Ends(long source, long sourceStable, long copy) {}

    /** What the promote of a partition still waits for. */
    Optional<String> obstacle(TopicPartition partition, Ends ends, boolean frozen, long nowNanos) {
        Seen last = seen.get(partition);
        if (last == null || last.end() != ends.source()) {
            last = new Seen(ends.source(), nowNanos);
            seen.put(partition, last);
        }
        if (ends.source() < 0 || ends.sourceStable() < 0 || ends.copy() < 0) {
            return Optional.of("a leader in both clusters");
        }
        if (!frozen && nowNanos - last.sinceNanos() < QUIET.toNanos()) {
            return Optional.of(QUIET.toSeconds() + " s without writes at the source: stop its producers");
        }
        if (ends.sourceStable() < ends.source()) {
            return Optional.of("an open transaction at the source");
        }
        return ends.copy() == ends.source() ? Optional.empty() : Optional.of("the mirror to reach the source's end");
    }

    /** Forgets the partitions that are no longer being promoted. */
    void retain(Set<TopicPartition> partitions) {
        seen.keySet().retainAll(partitions);
    }

    /** What each of the ready topics waits for, if another with its deadline is not ready. {@code deadlines} is by topic. */
    static Map<String, String> heldByOthers(Map<String, String> deadlines, Set<String> ready) {
        Map<String, String> late = new HashMap<>();
        deadlines.forEach((topic, deadline) -> {
            if (!ready.contains(topic)) {
                late.putIfAbsent(deadline, topic);
            }
        });
        Map<String, String> held = new HashMap<>();
        deadlines.forEach((topic, deadline) -> {
            if (ready.contains(topic) && late.containsKey(deadline)) {
                held.put(topic, late.get(deadline) + ", with which it is promoted");
            }
        });
        return held;
    }

    /** Whether a mirror is so close to its source that a freeze will be short. An unknown end is -1. */
    static boolean mayFreeze(long sourceEnd, long copyEnd) {
        return sourceEnd >= 0 && copyEnd >= 0 && sourceEnd - copyEnd <= MAX_LAG_AT_FREEZE;
    }
}
