package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tracks how long this controller has seen each broker absent or present (safety rule R6). Time does not count while
 * the controller is not watching, while the broker is starting, or while half of the brokers are absent, which suggests
 * a network partition.
 */
public final class AbsenceBook {
    /** The most time that one observation adds. A longer gap between two observations means that the controller did not run. */
    static final long LONGEST_STEP_MS = 5_000;

    /** A broker that answers but has not opened its logs after so long counts as gone. */
    public static final long LONGEST_START_MS = 3_600_000;

    /** A shorter absence is not reported to operators, because all brokers are absent at first when a cluster starts. */
    private static final long TELL_AFTER_MS = 60_000;

    private final Map<Integer, Long> goneMs = new HashMap<>();
    private final Map<Integer, Long> backMs = new HashMap<>();
    private final Map<Integer, Long> startingMs = new HashMap<>();
    private Optional<Long> lastLookMs = Optional.empty();
    private Set<Integer> missed = Set.of();
    private long pausedMs;

    /**
     * Adds the time since the last call to each broker's absence or presence.
     *
     * @param answering the brokers whose processes answer heartbeats, fenced or not
     */
    void observe(MetadataImage image, Set<Integer> answering, long nowMs) {
        long step = Math.min(nowMs - lastLookMs.orElse(nowMs), LONGEST_STEP_MS);
        lastLookMs = Optional.of(nowMs);
        List.of(goneMs, backMs, startingMs)
                .forEach(known -> known.keySet().retainAll(image.brokers().keySet()));
        missed = HealingPause.waitsFor(image, starting(image, answering));
        pausedMs = missed.isEmpty() ? 0 : pausedMs + step;
        for (BrokerImage broker : image.brokers().values()) {
            int id = broker.id();
            if (!broker.fenced()) {
                goneMs.remove(id);
                startingMs.remove(id);
                backMs.merge(id, missed.isEmpty() ? step : 0, Long::sum);
            } else {
                backMs.remove(id);
                boolean starts = isStarting(broker, answering);
                (starts ? startingMs : goneMs).merge(id, starts || missed.isEmpty() ? step : 0, Long::sum);
            }
        }
    }

    private boolean isStarting(BrokerImage broker, Set<Integer> answering) {
        return broker.fenced()
                && answering.contains(broker.id())
                && startingMs.getOrDefault(broker.id(), 0L) < LONGEST_START_MS;
    }

    private Set<Integer> starting(MetadataImage image, Set<Integer> answering) {
        return image.brokers().values().stream()
                .filter(broker -> isStarting(broker, answering))
                .map(BrokerImage::id)
                .collect(Collectors.toSet());
    }

    /** Classifies the brokers. No broker counts as lost while half of the brokers are gone, or if {@code healAfterMs} is 0. */
    Absences conclusions(long healAfterMs) {
        boolean heals = healAfterMs > 0 && missed.isEmpty();
        return new Absences(
                heals ? atLeast(goneMs, healAfterMs) : Set.of(),
                heals ? atLeast(backMs, healAfterMs) : Set.of(),
                atLeast(goneMs, TELL_AFTER_MS),
                pausedMs >= TELL_AFTER_MS ? missed : Set.of());
    }

    private static Set<Integer> atLeast(Map<Integer, Long> durations, long ms) {
        Set<Integer> result = new TreeSet<>();
        durations.forEach((id, duration) -> {
            if (duration >= ms) {
                result.add(id);
            }
        });
        return result;
    }
}
