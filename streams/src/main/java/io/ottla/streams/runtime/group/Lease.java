package io.ottla.streams.runtime.group;

import java.util.Map;

/** Tells other threads whether the group may have expelled a member that has not noticed yet. */
final class Lease {
    /** Kafka's default, also for streams groups, whose members are not told the value. */
    private static final int SESSION_MS = 45_000;

    private static final int MAX_POLL_MS = 300_000;

    private final long sessionMs;
    private final long maxPollMs;
    private volatile long polledMs;

    Lease(Map<String, Object> consumerSettings) {
        sessionMs = millis(consumerSettings.getOrDefault("session.timeout.ms", SESSION_MS));
        maxPollMs = millis(consumerSettings.getOrDefault("max.poll.interval.ms", MAX_POLL_MS));
    }

    private static long millis(Object setting) {
        return Long.parseLong(setting.toString().trim());
    }

    void polled(long nowMs) {
        polledMs = nowMs;
    }

    long sincePollMs(long nowMs) {
        return polledMs == 0 ? 0 : nowMs - polledMs;
    }

    boolean valid(long nowMs, long sinceHeartbeatMs) {
        return sincePollMs(nowMs) < maxPollMs && sinceHeartbeatMs < sessionMs;
    }
}
