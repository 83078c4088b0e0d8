package io.ottla.benchmarks.broker;

/** Counts by latency, at most a sixteenth too high; one writer. */
final class Latencies {
    private static final int BITS = 4;

    private final long[] counts = new long[64 << BITS];
    private long all;
    private long max;

    void add(long nanos) {
        long value = Math.max(1L << BITS, nanos);
        int magnitude = 63 - Long.numberOfLeadingZeros(value);
        int within = (int) (value >>> (magnitude - BITS)) & ((1 << BITS) - 1);
        counts[magnitude << BITS | within]++;
        all++;
        max = Math.max(max, nanos);
    }

    long count() {
        return all;
    }

    long max() {
        return max;
    }

    double percentile(double percent) {
        long wanted = (long) Math.ceil(all * percent / 100);
        long seen = 0;
        for (int i = 0; i < counts.length; i++) {
            seen += counts[i];
            if (seen >= wanted && seen > 0) {
                int magnitude = i >> BITS;
                long lowest = (1L << magnitude) + ((long) (i & ((1 << BITS) - 1)) << (magnitude - BITS));
                return Math.min(max, lowest + (1L << (magnitude - BITS)));
            }
        }
        return Double.NaN;
    }
}
