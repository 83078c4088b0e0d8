package io.ottla.protocol.outbound;

import io.ottla.actors.config.BrokerSettings;

/**
 * How much and how often is fetched.
 *
 * @param minBytes {@code replica.fetch.min.bytes}
 * @param maxBytes {@code replica.fetch.response.max.bytes}: of one response
 * @param partitionMaxBytes {@code replica.fetch.max.bytes}: of one partition in a response
 * @param maxWaitMs {@code replica.fetch.wait.max.ms}: how long a fetch may be parked
 * @param timeoutMs {@code replica.socket.timeout.ms}: a leader's node that does not answer for so long is connected to anew
 * @param pauseMs {@code replica.fetch.backoff.ms}: the longest pause after an error of a partition
 */
record FollowerLimits(int minBytes, int maxBytes, int partitionMaxBytes, int maxWaitMs, int timeoutMs, long pauseMs) {
    /** Those of the settings; no response is asked for that is larger than {@code mostBytes}. */
    static FollowerLimits of(BrokerSettings settings, long mostBytes) {
        return new FollowerLimits(
                settings.getInt("replica.fetch.min.bytes"),
                (int) Math.min(settings.getInt("replica.fetch.response.max.bytes"), mostBytes),
                settings.getInt("replica.fetch.max.bytes"),
                settings.getInt("replica.fetch.wait.max.ms"),
                settings.getInt("replica.socket.timeout.ms"),
                settings.getInt("replica.fetch.backoff.ms"));
    }
}
