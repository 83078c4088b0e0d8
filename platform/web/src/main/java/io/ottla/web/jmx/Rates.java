package io.ottla.web.jmx;

/**
 * A counter with its rates per second. The moving averages take the counter as rising evenly between two samples, so they
 * need no timer.
 *
 * @param atSeconds when the count was taken, in seconds since the node started
 */
record Rates(long count, double atSeconds, double oneMinute, double fiveMinutes, double fifteenMinutes) {
    /** A counter that was 0 at that time. */
    static Rates zeroAt(double seconds) {
        return new Rates(0, seconds, 0, 0, 0);
    }

    /** After one more sample. A lower count belongs to a topic that was deleted and created again. */
    Rates next(long newCount, double nowSeconds) {
        double elapsed = nowSeconds - atSeconds;
        if (elapsed <= 0) {
            return this;
        }
        double rate = (double) (newCount < count ? newCount : newCount - count) / elapsed;
        return new Rates(
                newCount,
                nowSeconds,
                decay(oneMinute, rate, elapsed / 60),
                decay(fiveMinutes, rate, elapsed / 300),
                decay(fifteenMinutes, rate, elapsed / 900));
    }

    /** The rate since the node started. */
    double mean() {
        return atSeconds > 0 ? (double) count / atSeconds : 0;
    }

    private static double decay(double average, double rate, double windows) {
        return rate + (average - rate) * Math.exp(-windows);
    }
}
