package io.ottla.coordinators.group;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Warns of streams groups whose members keep being told that the group's topics are not ready. Thread-safe. */
public final class UnreadyGroups implements WarningSource {
    /** A new application's internal topics are created sooner than this. */
    private static final long WARN_AFTER_MS = 10_000;

    /** Without heartbeats for this long and for three intervals, the members have left or the group has moved. */
    private static final long SILENCE_MS = 15_000;

    private static final int MAX_GROUPS = 1_000;

    private final Map<String, Obstacle> obstacles = new ConcurrentHashMap<>();

    private record Obstacle(String reason, long sinceMs, long untilMs) {}

    UnreadyGroups() {}

    /** A member was told why its group is not ready, and to come again after this interval. */
    public void blocked(String groupId, String reason, int intervalMs, long nowMs) {
        if (obstacles.size() < MAX_GROUPS || obstacles.containsKey(groupId)) {
            obstacles.merge(
                    groupId,
                    new Obstacle(reason, nowMs, nowMs + Math.max(SILENCE_MS, 3L * intervalMs)),
                    (before, now) ->
                            new Obstacle(reason, before.untilMs() > nowMs ? before.sinceMs() : nowMs, now.untilMs()));
        }
    }

    /** A member was told of no such obstacle. */
    public void ready(String groupId) {
        obstacles.remove(groupId);
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        obstacles.values().removeIf(obstacle -> obstacle.untilMs() <= nowMs);
        obstacles.forEach((groupId, obstacle) -> {
            long lastedMs = nowMs - obstacle.sinceMs();
            if (lastedMs >= WARN_AFTER_MS) {
                // Whoever shows a reason ends its sentence.
                String reason = obstacle.reason().replaceFirst("\\.$", "");
                found.accept(Finding.of(WarningKind.UNREADY_STREAMS_GROUP, groupId, reason, lastedMs));
            }
        });
    }
}
