package io.ottla.fuzz;

import java.time.Duration;

/** A target whose input may ask for much memory or work. It runs with a node's smallest heap, and a short time for each input. */
public interface GrowthTarget extends FuzzTarget {
    @Override
    default int heapMib() {
        return 128;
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
