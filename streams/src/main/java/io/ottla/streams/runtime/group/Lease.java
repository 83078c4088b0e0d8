package io.ottla.streams.runtime.group;

import java.util.Map;

/** Tells any thread whether the group may have expelled a member that has not noticed yet. */
final class Lease {
    /** For a consumer of the application that has no metrics of its heartbeats. */
    static final long UNKNOWN = -1;

    /** Kafka's default, also for streams groups, whose members are not told the value. */
    private static final int SESSION_MS = 45_000;

    private static final int MAX_POLL_MS = 300_000;

    private final long sessionMs;
    private final long maxPollMs;
    private long polledMs;
    private long answersAtPoll;

    /** After a lapse, the first answer may be the one that expels the member. */
    private long confirmedAtAnswers = UNKNOWN;

    Lease(Map<String, Object> consumerSettings) {
        sessionMs = millis(consumerSettings.getOrDefault("session.timeout.ms", SESSION_MS));
        maxPollMs = millis(consumerSettings.getOrDefault("max.poll.interval.ms", MAX_POLL_MS));
    }

    private static long millis(Object setting) {
        return Long.parseLong(setting.toString().trim());
    }

    /** Notes a poll, and how many heartbeats were answered until then. */
    synchronized void polled(long nowMs, long answers) {
        noteLapse(nowMs, answers);
        polledMs = nowMs;
        answersAtPoll = answers;
    }

    synchronized long sincePollMs(long nowMs) {
        return polledMs == 0 ? 0 : nowMs - polledMs;
    }

    synchronized boolean valid(long nowMs, long sinceHeartbeatMs, long answers) {
        noteLapse(nowMs, answers);
        return sincePollMs(nowMs) < maxPollMs && sinceHeartbeatMs < sessionMs && answers >= confirmedAtAnswers;
    }

    /** A slow processor has many answers between two polls. A frozen process has none, yet sends a heartbeat as soon as it wakes. */
    private void noteLapse(long nowMs, long answers) {
        if (answers != UNKNOWN && sincePollMs(nowMs) >= sessionMs * Math.max(1, answers - answersAtPoll)) {
            confirmedAtAnswers = answers + 2;
        }
    }
}
