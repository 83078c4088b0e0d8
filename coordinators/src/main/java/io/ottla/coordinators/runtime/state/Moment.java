package io.ottla.coordinators.runtime.state;

/**
 * The time of a decision on two clocks: the wall clock for stored timestamps and a monotonic clock for timeouts.
 *
 * @param wallMs milliseconds since the epoch
 * @param steadyMs milliseconds of a clock that only moves forward, from an arbitrary origin
 */
public record Moment(long wallMs, long steadyMs) {}
