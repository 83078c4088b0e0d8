package io.ottla.coordinators.runtime.state;

/**
 * The time of a decision on two clocks: the wall clock for stored timestamps and a monotonic clock for timeouts.
 *
 * @param wallMs milliseconds since the epoch
 * @param steadyMs milliseconds of a clock that only moves forward, from an arbitrary origin
 * @param expiryMs the time by which stored state expires: {@code wallMs}, unless the clocks of most nodes are behind it
 */
public record Moment(long wallMs, long steadyMs, long expiryMs) {
    /** A moment on a node whose clock agrees with the others. */
    public Moment(long wallMs, long steadyMs) {
        this(wallMs, steadyMs, wallMs);
    }
}
