package io.ottla.actors.controller.state.liveness;

/**
 * The times that decide when a broker is fenced and unfenced, all in milliseconds.
 *
 * @param intervalMs the time between two heartbeats
 * @param pauseMs how much longer than one interval a broker may stay silent
 * @param ownPauseMs if a tick of the controller is later than this, the silence so far is not held against the brokers
 * @param firstDelayMs how long the same process stays fenced at least, when it is fenced for the second time
 * @param lastDelayMs the limit of that delay, which doubles with each further fencing
 * @param calmMs a broker that has served this long since it was last fenced is unfenced without a delay again
 */
public record LivenessTiming(
        long intervalMs, long pauseMs, long ownPauseMs, long firstDelayMs, long lastDelayMs, long calmMs) {
    /** The setting from which all times of liveness follow (safety rule M10). */
    public static final String SETTING = "ottla.silence.ms";

    /** The timing with the setting's default. */
    public static final LivenessTiming DEFAULT = ofSilence(1_500);

    /**
     * The timing with five heartbeats in this silence. At least one is sent each second, because the answers also drive the metadata feed.
     */
    public static LivenessTiming ofSilence(long silenceMs) {
        long intervalMs = Math.min(silenceMs / 5, 1_000);
        return new LivenessTiming(intervalMs, silenceMs - intervalMs, silenceMs / 5, 1_000, 60_000, 300_000);
    }

    /** For how long a disk or a Kafka port must stand still to count as stalled (safety rule M11). */
    public long stallMs() {
        return 5 * silenceMs();
    }

    /** The longest silence for which a broker is not fenced. */
    public long silenceMs() {
        return intervalMs + pauseMs;
    }
}
