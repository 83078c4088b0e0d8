package io.ottla.actors.controller.state.liveness;

/**
 * When silence means that a broker is gone, all in milliseconds.
 *
 * @param intervalMs between two heartbeats
 * @param pauseMs how much longer than that an answer may take
 * @param ownPauseMs a tick of the controller that comes this much too late proves nothing about the brokers
 * @param firstDelayMs how long a broker that was fenced wrongly twice stays fenced after it answers again
 * @param lastDelayMs the most that this delay doubles to
 * @param calmMs a broker that lived this long without being fenced starts without a delay again
 */
public record LivenessTiming(
        long intervalMs, long pauseMs, long ownPauseMs, long firstDelayMs, long lastDelayMs, long calmMs) {
    /** The setting from which all times of liveness follow (safety rule M10). */
    public static final String SETTING = "ottla.silence.ms";

    /** The timing with the setting's default. */
    public static final LivenessTiming DEFAULT = ofSilence(1_500);

    /** Five heartbeats fit into the silence. At least one is sent each second, because the answers also drive the metadata. */
    public static LivenessTiming ofSilence(long silenceMs) {
        long intervalMs = Math.min(silenceMs / 5, 1_000);
        return new LivenessTiming(intervalMs, silenceMs - intervalMs, silenceMs / 5, 1_000, 60_000, 300_000);
    }

    /** For how long a disk or a Kafka port must stand still to count as stalled (safety rule M11). */
    public long stallMs() {
        return 5 * silenceMs();
    }

    /** The longest silence of a broker that lives. */
    public long silenceMs() {
        return intervalMs + pauseMs;
    }
}
