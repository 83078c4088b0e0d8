package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.results.Regressions;
import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Both libraries with the state of a production system. Filling the state warms the JVM up. */
public final class LargeState {
    private static final int SMALL_VALUE_BYTES = 8;

    /** Longer than the interval of checkpoints, so that the burst that filled the state is not the tail that is restored. */
    private static final int SECONDS_BEFORE_KILL = 35;

    private final Run run;
    private final Libraries libraries;

    private LargeState(Run run) throws Exception {
        this.run = run;
        this.libraries = new Libraries(run);
    }

    /** Throughput, CPU and memory once every key is in the store. */
    public static void speed(Run run) throws Exception {
        List<String> workloads = run.workloads(Topologies.MANY_KEYS, Topologies.FINAL_WINDOWS);
        long keys = run.size(10_000_000, 30_000);
        LargeState bench = new LargeState(run);
        for (String workload : workloads) {
            if (workload.equals(Topologies.MANY_KEYS)) {
                bench.compare(workload, keys, keys, keys + keys / 5);
            } else {
                // Two windows close before the sample. Kafka's first search visits every segment since 1970, and the
                // second window warms its JVM up.
                bench.compare(workload, keys / 10, keys / 10 * 2 + keys / 100, keys / 10 * 4 + keys / 100);
            }
        }
    }

    /** Each run of so many records has every key once, and fills one window. */
    private void compare(String workload, long keys, long beforeSample, long records) throws Exception {
        try (Load load = new Load(libraries.node().clients().bootstrap(), SMALL_VALUE_BYTES)) {
            long startMs = (System.currentTimeMillis() - records) / keys * keys;
            load.fill(libraries.create(workload), records, keys, startMs + records);
        }
        for (int round = 1; round <= run.rounds(1); round++) {
            for (String product : Libraries.PRODUCTS) {
                String id = product + "-" + workload + "-" + round;
                TimeLimit.run(id, Duration.ofSeconds(180 + records / 2_000), () -> {
                    libraries.create(id + "-out");
                    Machine.sync();
                    try (ApplicationProcess application = libraries.launch(product, workload + ":" + keys, id)) {
                        application.start(id);
                        record(run.recorder(product, workload), application.measureBetween(beforeSample, records));
                        application.stop();
                    }
                    libraries.deleteTopicsOf(id);
                });
            }
        }
    }

    private static void record(Samples.Recorder recorder, Map<String, Double> metrics) {
        metrics.forEach(recorder::add);
        if (metrics.get(Regressions.JIT_PERCENT) > CpuTimes.MAX_COMPILER_PERCENT) {
            recorder.notWarm();
        }
    }

    /** The longest silence when the only instance is killed under exactly once, and starts again on its files. */
    public static void restart(Run run) throws Exception {
        int mostMib = run.size(1_024, 8);
        LargeState bench = new LargeState(run);
        for (int stateMib : List.of(Math.max(1, mostMib / 8), mostMib)) {
            for (String product : Libraries.PRODUCTS) {
                TimeLimit.run(
                        product + "'s restart",
                        Duration.ofSeconds(400 + stateMib / 2),
                        () -> bench.restart(product, stateMib));
            }
        }
    }

    private void restart(String product, int stateMib) throws Exception {
        String id = product + "-restart-" + stateMib;
        String input = libraries.create(id + "-in");
        String output = libraries.create(id + "-out");
        long keys = stateMib * 1024L;
        try (Load load = new Load(libraries.node().clients().bootstrap());
                ApplicationProcess victim = libraries.launch(product, Topologies.RESTART, id);
                ApplicationProcess successor = libraries.launch(product, Topologies.RESTART, id, id + "-successor")) {
            victim.start(id);
            load.fill(input, keys, keys, System.currentTimeMillis());
            victim.awaitRecords(keys);
            load.sendFor(input, run.warmUp(SECONDS_BEFORE_KILL));
            run.recorder(product, stateMib + "-MiB")
                    .add("longest_gap_s", load.longestGapSeconds(input, output, () -> replace(victim, successor, id)));
        }
        libraries.deleteTopicsOf(id);
    }

    private static void replace(ApplicationProcess victim, ApplicationProcess successor, String id) {
        victim.close();
        try {
            successor.start(id);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
