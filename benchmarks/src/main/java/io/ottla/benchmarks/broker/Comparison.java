package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Results;
import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.WarmUp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Compares running brokers. Each workload is repeated until the brokers are warm and is then sampled in alternation. One
 * client JVM drives all brokers, so it is equally warm for each.
 */
final class Comparison {
    /** The name of a {@link FloorServer} among the brokers. */
    static final String FLOOR = "floor";

    private static final String CPU_PER_GB = "broker_cpu_s_per_GB";
    /** For one warm sample. The last attempt counts, disturbed or not. */
    private static final int MAX_ATTEMPTS = 3;
    /** Time for a broker to delete a topic's files before the next sample. */
    private static final long CLEAN_UP_MS = 600;

    /** The measured part of a sample; see {@link Load#run}. */
    private interface Timed {
        long run(long deadline, Map<String, Double> metrics) throws Exception;
    }

    private record Sample(Map<String, Double> metrics, CpuTimes used) {
        /** A burst of compilation or of other work says nothing about the warm broker. */
        boolean isDisturbed() {
            return !used.isWarm() || used.othersPercent() > Results.MAX_NOISE_PERCENT;
        }

        WarmUp.Cost cost() {
            return new WarmUp.Cost(metrics.get(CPU_PER_GB), used.compilerPercent());
        }
    }

    private final Run run;
    private final Duration length;
    private final List<Broker> brokers;
    private int topics;

    Comparison(Run run, Duration length, List<Broker> brokers) {
        this.run = run;
        this.length = length;
        this.brokers = brokers;
    }

    /** Takes one sample of each broker as it is. */
    void cold(String workload) throws Exception {
        measure(Workload.named(workload), 1, 1);
    }

    void warm(List<String> workloads, int rounds) throws Exception {
        for (String name : workloads) {
            Workload workload = Workload.named(name);
            warmUp(workload);
            measure(workload, rounds, run.isSmoke() ? 1 : MAX_ATTEMPTS);
        }
    }

    private void warmUp(Workload workload) throws Exception {
        Map<Samples.Recorder, Callable<WarmUp.Cost>> samples = new LinkedHashMap<>();
        for (Broker broker : brokers) {
            samples.put(
                    run.recorder(broker.name(), workload.name()),
                    () -> sample(broker, workload).cost());
        }
        WarmUp.run(run, samples);
    }

    private void measure(Workload workload, int rounds, int attempts) throws Exception {
        List<Broker> order = new ArrayList<>(brokers);
        for (int round = 1; round <= rounds; round++) {
            for (Broker broker : order) {
                Samples.Recorder recorder = run.recorder(broker.name(), workload.name());
                Sample sample = sample(broker, workload);
                for (int attempt = 1; attempt < attempts && sample.isDisturbed(); attempt++) {
                    sample = sample(broker, workload);
                    recorder.repeated();
                }
                sample.metrics().forEach(recorder::add);
                recorder.noise(sample.used().othersPercent());
            }
            Collections.reverse(order);
        }
    }

    private Sample sample(Broker broker, Workload workload) throws Exception {
        Sample sample = broker.name().equals(FLOOR) ? sampleFloor(broker, workload) : sampleBroker(broker, workload);
        Thread.sleep(CLEAN_UP_MS);
        return sample;
    }

    private Sample sampleFloor(Broker floor, Workload workload) throws Exception {
        try (FloorLoad load = new FloorLoad(floor.clients().bootstrap(), workload)) {
            return time(floor, workload, (deadline, metrics) -> load.run(deadline) / workload.recordBytes());
        }
    }

    private Sample sampleBroker(Broker broker, Workload workload) throws Exception {
        String topic = broker.clients()
                .create(Clients.topic(
                        "sample-" + topics++,
                        workload.partitions(),
                        broker.pids().size()));
        Sample sample;
        try (Load load = new Load(broker.clients(), topic, workload)) {
            load.prepare();
            sample = time(broker, workload, load::run);
        }
        broker.clients().delete(List.of(topic));
        return sample;
    }

    private Sample time(Broker broker, Workload workload, Timed load) throws Exception {
        Map<String, Double> metrics = new LinkedHashMap<>();
        CpuTimes before = CpuTimes.read(broker, brokers);
        long start = System.nanoTime();
        long records = load.run(start + length.toNanos(), metrics);
        double seconds = (System.nanoTime() - start) / 1e9;
        CpuTimes used = CpuTimes.read(broker, brokers).since(before);
        metrics.put("records_per_s", records / seconds);
        metrics.put(CPU_PER_GB, used.broker() / (records * workload.recordBytes() / 1e9));
        metrics.put("rss_MiB", broker.residentMiB());
        return new Sample(metrics, used);
    }
}
