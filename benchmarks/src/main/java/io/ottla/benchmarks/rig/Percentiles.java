package io.ottla.benchmarks.rig;

import java.util.Arrays;
import java.util.Collection;

/** Durations of single operations. */
public record Percentiles(long[] sortedNanos) {

    public static Percentiles of(Collection<Long> nanos) {
        return of(nanos.stream().mapToLong(Long::longValue).toArray());
    }

    public static Percentiles of(long[] nanos) {
        return new Percentiles(Arrays.stream(nanos).sorted().toArray());
    }

    /** The milliseconds that this percent of the operations took at most. */
    public double ms(double percent) {
        return sortedNanos[Math.max(0, (int) Math.ceil(percent / 100 * sortedNanos.length) - 1)] / 1e6;
    }
}
