package io.ottla.mirror.link;

import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.parts.MirrorState;
import io.ottla.parts.stall.Stall;
import io.ottla.parts.stall.StallRule;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Applies the {@link StallRule} to the partitions of one link and to the problems of its keeper. Thread-safe. */
public final class LinkStalls {
    private static final int MAX_SHOWN = 1_000;
    private static final int SKIPS_IN_VAIN = 3;

    private final Map<TopicPartition, Watched> partitions = new HashMap<>();
    private final Map<String, StallRule> problems = new HashMap<>();
    private Map<String, Stall> inherited = Map.of();
    private Map<String, Stall> current = Map.of();

    private static final class Watched {
        final StallRule rule = new StallRule();
        long end = -1;
        long lost = -1;
        int skips;
        long lagAtSkip;

        /** Whether it keeps skipping what the source deletes, and never gets nearer to the end. */
        boolean losesGround(long lostNow, long lag) {
            if (lost >= 0 && lostNow > lost) {
                skips++;
                lagAtSkip = lag;
            } else if (lag <= lagAtSkip / 2) {
                skips = 0;
            }
            lost = lostNow;
            return skips >= SKIPS_IN_VAIN;
        }
    }

    /** The stalls that the link's keeper has published, by subject. */
    static Map<String, Stall> stored(Link link) {
        Map<String, Stall> stalls = new TreeMap<>();
        Notes.STALL.read(link).forEach((subject, text) -> {
            String[] parts = text.split(" ", 2);
            if (parts.length == 2 && parts[0].matches("\\d{1,18}")) {
                stalls.put(subject, new Stall(Long.parseLong(parts[0]), parts[1]));
            }
        });
        return stalls;
    }

    static String note(Stall stall) {
        return stall.sinceMs() + " " + stall.reason();
    }

    /** The one that began first, with its subject in the reason. */
    public static Optional<Stall> oldest(Map<String, Stall> stalls) {
        return stalls.entrySet().stream()
                .min(Comparator.comparingLong(entry -> entry.getValue().sinceMs()))
                .map(entry -> new Stall(
                        entry.getValue().sinceMs(),
                        entry.getKey() + ": " + entry.getValue().reason()));
    }

    /** Continues the stalls that a keeper has published. */
    synchronized void inherit(Map<String, Stall> published) {
        inherited = published;
    }

    /** Another node keeps the link. */
    synchronized void clear() {
        partitions.clear();
        problems.clear();
        current = Map.of();
    }

    /** Takes the ends of both sides. An unknown end is absent or -1. A paused mirror has no work. */
    synchronized void observe(
            Collection<MirrorTopic> mirrors,
            Map<TopicPartition, Long> written,
            Map<TopicPartition, Long> copied,
            long nowMs) {
        List<MirrorTopic> active = mirrors.stream()
                .filter(mirror -> mirror.is(MirrorState.MIRRORING) || mirror.is(MirrorState.CLOSING))
                .toList();
        partitions.keySet().retainAll(Set.copyOf(MirrorTopic.partitionsOf(active)));
        for (MirrorTopic mirror : active) {
            for (TopicPartition partition : mirror.partitions()) {
                Watched watched = partitions.computeIfAbsent(partition, added -> {
                    Watched first = new Watched();
                    inherit(LinkSync.TOPIC + mirror.name(), first.rule);
                    return first;
                });
                long end = copied.getOrDefault(partition, -1L);
                long lag = written.getOrDefault(partition, -1L) - end;
                boolean losesGround = end >= 0
                        && lag >= 0
                        && watched.losesGround(
                                mirror.number(partition, "lost.records").orElse(0L), lag);
                if (watched.end >= 0 && end > watched.end && !losesGround) {
                    watched.rule.progressed(nowMs);
                }
                watched.end = end < 0 ? watched.end : end;
                String reason = end < 0 ? "it has no leader here" : mirror.text(partition, "reason");
                if (mirror.is(MirrorState.CLOSING)) {
                    watched.rule.failed(
                            "its failover waits for a leader and the in-sync replicas of each partition", nowMs);
                } else if (!reason.isEmpty()) {
                    watched.rule.failed(partition + ": " + reason, nowMs);
                } else if (losesGround) {
                    watched.rule.failed(partition + ": the source deletes records faster than they are copied", nowMs);
                } else if (!mirror.isCopying(partition) || written.getOrDefault(partition, -1L) > end) {
                    watched.rule.waiting(nowMs);
                } else {
                    watched.rule.idle();
                }
            }
        }
    }

    /** Takes all problems that a round has left, and returns the stalls by subject. */
    synchronized Map<String, Stall> update(Map<String, String> found, long nowMs, long limitMs) {
        problems.keySet().retainAll(found.keySet());
        found.forEach((subject, reason) -> problems.computeIfAbsent(subject, added -> {
                    StallRule first = new StallRule();
                    inherit(subject, first);
                    return first;
                })
                .failed(reason, nowMs));
        Map<String, Stall> stalls = new TreeMap<>();
        partitions.forEach((partition, watched) -> watched.rule
                .stall(nowMs, limitMs, partition + " is behind its source and copies nothing")
                .ifPresent(stall -> stalls.merge(LinkSync.TOPIC + partition.topic(), stall, LinkStalls::older)));
        problems.forEach((subject, rule) ->
                rule.stall(nowMs, limitMs, "").ifPresent(stall -> stalls.putIfAbsent(subject, stall)));
        inherited = Map.of();
        current = stalls.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> entry.getValue().sinceMs()))
                .limit(MAX_SHOWN)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return current;
    }

    /** The stalls of the last round, by subject. */
    synchronized Map<String, Stall> current() {
        return current;
    }

    /** The age of the oldest stall of the last round, or 0. */
    synchronized double seconds(long nowMs) {
        return oldest(current).map(stall -> stall.seconds(nowMs)).orElse(0.0);
    }

    private void inherit(String subject, StallRule rule) {
        Optional.ofNullable(inherited.get(subject)).ifPresent(stall -> rule.waiting(stall.sinceMs()));
    }

    private static Stall older(Stall one, Stall other) {
        return Comparator.comparingLong(Stall::sinceMs)
                                .thenComparing(Stall::reason)
                                .compare(one, other)
                        <= 0
                ? one
                : other;
    }
}
