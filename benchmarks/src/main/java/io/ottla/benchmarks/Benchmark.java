package io.ottla.benchmarks;

import io.ottla.benchmarks.rig.Run;

/** Starts what it needs, and records figures. The run stops all processes afterwards. */
@FunctionalInterface
interface Benchmark {
    void measure(Run run) throws Exception;
}
