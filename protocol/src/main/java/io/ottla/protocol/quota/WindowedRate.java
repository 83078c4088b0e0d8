package io.ottla.protocol.quota;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.Rate;

/** Measures usage over sliding windows, and computes the delay that brings it back to a limit. Thread-safe. */
final class WindowedRate {
    private final Windows windows;
    private final MetricConfig config;
    private final Rate rate = new Rate();

    /** Whether an amount was charged, and how long the client must wait in either case. */
    record Verdict(boolean admitted, long delayMs) {}

    WindowedRate(Windows windows) {
        this.windows = windows;
        // With a single window, the first use would be measured over no time at all.
        this.config = new MetricConfig()
                .samples(Math.max(2, windows.count()))
                .timeWindow(windows.seconds(), TimeUnit.SECONDS);
    }

    /** Whether no window holds any usage. */
    synchronized boolean isAtRest(long nowMs) {
        return rate.measure(config, nowMs) <= 0;
    }

    /** Charges an amount and returns the delay in ms, which is 0 within the limit. */
    synchronized long charge(double amount, double perSecond, long nowMs) {
        rate.record(config, amount, nowMs);
        double excess = rate.measure(config, nowMs) - perSecond;
        return excess <= 0 ? 0 : Math.round(excess / perSecond * (double) rate.windowSize(config, nowMs));
    }

    /**
     * Charges an amount only if it fits the limit. An amount that can never fit, such as one large batch, is admitted
     * whenever the client is within a positive limit. Otherwise that client would be stuck.
     */
    synchronized Verdict tryCharge(double amount, double perSecond, long nowMs) {
        boolean oversized =
                perSecond > 0 && amount > windows.burst(perSecond) && rate.measure(config, nowMs) <= perSecond;
        long delayMs = charge(amount, perSecond, nowMs);
        if (delayMs == 0 || oversized) {
            return new Verdict(true, delayMs);
        }
        rate.record(config, -amount, nowMs);
        return new Verdict(false, delayMs);
    }
}
