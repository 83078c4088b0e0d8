package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The CPU of idle brokers, in the same windows and in percent of one core. Each has served a group before. */
public final class Idle {
    private static final int QUIET_WINDOWS = 2;

    private Idle() {}

    public static void measure(Run run) throws Exception {
        for (String workload : run.workloads("one-node", "three-nodes")) {
            int nodes = workload.equals("one-node") ? 1 : 3;
            try (Cluster peer = run.cluster(run.peerBroker(), nodes);
                    Cluster ottla = run.cluster(Run.OTTLA, nodes)) {
                StartUp.roundTrip(peer);
                StartUp.roundTrip(ottla);
                measure(run, workload, List.of(peer.broker(), ottla.broker()));
            }
        }
    }

    /** The clocks tick every 10 ms, so a window must be long for a node that uses 1 % of a core. */
    private static void measure(Run run, String workload, List<Broker> brokers) throws Exception {
        Duration length = run.sample(20);
        Map<Broker, Integer> quiet = new HashMap<>();
        brokers.forEach(broker -> quiet.put(broker, 0));
        long deadline = System.nanoTime() + run.warmUp(100).toNanos();
        while (Collections.min(quiet.values()) < QUIET_WINDOWS && System.nanoTime() < deadline) {
            window(brokers, length)
                    .forEach((broker, used) -> quiet.put(broker, used.isWarm() ? quiet.get(broker) + 1 : 0));
        }
        brokers.stream()
                .filter(broker -> quiet.get(broker) < QUIET_WINDOWS)
                .forEach(broker -> run.recorder(broker.name(), workload).notWarm());
        double percentPerSecond = 100_000.0 / length.toMillis();
        for (int round = 1; round <= run.rounds(3); round++) {
            window(brokers, length).forEach((broker, used) -> {
                Samples.Recorder recorder = run.recorder(broker.name(), workload);
                recorder.add("idle_cpu_pct", percentPerSecond * used.broker());
                recorder.add("without_jit_pct", percentPerSecond * used.withoutCompiler());
                recorder.noise(used.othersPercent());
            });
        }
    }

    private static Map<Broker, CpuTimes> window(List<Broker> brokers, Duration length) throws Exception {
        Map<Broker, CpuTimes> times = new LinkedHashMap<>();
        for (Broker broker : brokers) {
            times.put(broker, CpuTimes.read(broker, brokers));
        }
        Thread.sleep(length.toMillis());
        for (Broker broker : brokers) {
            times.put(broker, CpuTimes.read(broker, brokers).since(times.get(broker)));
        }
        return times;
    }
}
