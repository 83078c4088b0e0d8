package io.ottla.fuzz;

import java.time.Duration;

/** A target whose input may ask for much memory or work. It runs with a small heap, and a short time for each input. */
public interface GrowthTarget extends FuzzTarget {
    /** Jazzer itself does not start with half of it. */
    @Override
    default int heapMib() {
        return 256;
    }

    @Override
    default Duration maxCpuTime() {
        return Duration.ofSeconds(5);
    }

    @Override
    default long maxAllocatedBytes() {
        return 128L << 20;
    }
}
