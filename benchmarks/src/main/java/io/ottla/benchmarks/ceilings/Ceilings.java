package io.ottla.benchmarks.ceilings;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.SelfSigned;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Estimates the rate at which a node with 32 cores is full, from the CPU of its threads at a rate that this machine can carry. */
public final class Ceilings {

    static final int CORES = 32;

    /** Kafka with threads that fit the machine. */
    private static final String RAISED = "kafka-raised";

    private static final String[] RAISED_THREADS = {
        "num.network.threads=24", "num.io.threads=32", "num.replica.fetchers=8", "group.coordinator.threads=16"
    };

    private final Run run;
    private final SelfSigned certificate;

    private record Product(Cluster cluster, Samples.Recorder recorder, Traffic traffic) {}

    private Ceilings(Run run) throws IOException {
        this.run = run;
        this.certificate = new SelfSigned(run);
    }

    public static void measure(Run run) throws Exception {
        List<String> workloads = new ArrayList<>(run.workloads(Traffic.NAMES));
        boolean replicated = workloads.remove(Traffic.REPLICATED);
        boolean http = workloads.remove(Traffic.HTTP);
        Ceilings ceilings = new Ceilings(run);
        List<String> products = Run.isKafka(run.peerBroker())
                ? List.of(run.comparedWith(RAISED), RAISED + Run.WITH_FSYNC, Run.OTTLA)
                : run.brokers(1);
        if (!workloads.isEmpty()) {
            ceilings.measure(products, 1, workloads);
        }
        if (http) {
            ceilings.measure(
                    products.stream().filter(name -> !Run.isKafka(name)).toList(), 1, List.of(Traffic.HTTP));
        }
        for (String product : replicated ? products : List.<String>of()) {
            ceilings.measure(List.of(product), 3, List.of(Traffic.REPLICATED));
        }
    }

    /** Single nodes run side by side, and their samples alternate. */
    private void measure(List<String> names, int nodes, List<String> workloads) throws Exception {
        List<Cluster> clusters = new ArrayList<>();
        for (String name : names) {
            clusters.add(start(name, nodes, workloads.contains("tls")));
        }
        for (String workload : workloads) {
            List<Product> products = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) {
                Cluster cluster = clusters.get(i);
                Traffic traffic = Traffic.open(workload, run, cluster, certificate);
                products.add(new Product(cluster, run.recorder(names.get(i), workload), traffic));
            }
            measure(products);
            for (Product product : products) {
                product.traffic().close();
                product.cluster().clients().delete(List.of(workload));
            }
        }
        for (Cluster cluster : clusters) {
            cluster.close();
        }
    }

    private Cluster start(String name, int nodes, boolean tls) throws Exception {
        Cluster cluster = run.cluster(name, nodes, Cluster.SAMPLING)
                .withVariable("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=" + CORES)
                .with(Run.isKafka(name) ? RAISED_THREADS : new String[0]);
        return (tls ? certificate.serve(cluster) : cluster).start();
    }

    private void measure(List<Product> products) throws Exception {
        Duration length = run.sample(3);
        Map<Samples.Recorder, Callable<WarmUp.Cost>> warming = new LinkedHashMap<>();
        products.forEach(product -> warming.put(product.recorder(), () -> {
            Broker broker = product.cluster().broker();
            CpuTimes before = CpuTimes.read(broker, List.of(broker));
            long units = product.traffic().run(length);
            CpuTimes used = CpuTimes.read(broker, List.of(broker)).since(before);
            return new WarmUp.Cost(used.withoutCompiler() / units, used.compilerPercent());
        }));
        WarmUp.run(run, warming);
        for (int round = 1; round <= run.rounds(3); round++) {
            for (Product product : products) {
                sample(product, length);
            }
        }
        for (Product product : products) {
            sampleLocks(product, length);
        }
    }

    /** Each node has a machine of its own, so the fullest node counts. */
    private void sample(Product product, Duration length) throws Exception {
        List<ThreadTimes> before = new ArrayList<>();
        for (long pid : product.cluster().broker().pids()) {
            before.add(ThreadTimes.read(pid));
        }
        long units = product.traffic().run(length);
        List<ThreadTimes> used = new ArrayList<>();
        for (ThreadTimes start : before) {
            used.add(ThreadTimes.read(start.pid()).since(start));
        }
        List<Ceiling> nodes = new ArrayList<>();
        for (ThreadTimes times : used) {
            nodes.add(Ceiling.of(times.microsByName(run), units));
        }
        Ceiling fullest = nodes.stream()
                .min(Comparator.comparingDouble(Ceiling::perSecond))
                .orElseThrow();
        Samples.Recorder recorder = product.recorder();
        recorder.add("ceiling_per_s", fullest.perSecond());
        recorder.add("cpu_us", fullest.totalMicros());
        recorder.add("pauses_us", fullest.pauseMicros());
        recorder.add("busiest_thread_us", fullest.busiestThreadMicros());
        for (Ceiling.Pool pool : fullest.mainPools()) {
            recorder.add(pool.name() + "_us", pool.micros());
            recorder.add(pool.name() + "_full_per_s", 1e6 / pool.limitingMicros());
        }
    }

    /** Recording each wait costs CPU, so this is a sample of its own. */
    private void sampleLocks(Product product, Duration length) throws Exception {
        LockWaits waits =
                LockWaits.record(run, product.cluster().broker().pids().get(0));
        long units = product.traffic().run(length);
        product.recorder().add("lock_wait_us", waits.stop(product.recorder().toString()) / units);
    }
}
