package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.time.Duration;
import java.util.List;

/** One application on Ottla's engine and on Kafka Streams, against the same node of Ottla. */
public final class StreamsBench implements AutoCloseable {
    /** One gigabyte. */
    private static final long RESTORED_RECORDS = 1_000_000;

    private final Run run;
    private final Libraries libraries;
    private final Load load;

    private StreamsBench(Run run) throws Exception {
        this.run = run;
        libraries = new Libraries(run);
        load = new Load(libraries.node().clients().bootstrap());
    }

    /** Throughput, CPU and memory of warm JVMs, and their time to restore. */
    public static void speed(Run run) throws Exception {
        List<String> workloads =
                run.workloads("map", "count", "window", "sessions", "join", "join-grace", "stores", Topologies.RESTORE);
        long backlog = run.size(1_200_000, 30_000);
        long restored = Math.min(backlog, RESTORED_RECORDS);
        try (StreamsBench bench = new StreamsBench(run)) {
            if (!workloads.equals(List.of(Topologies.RESTORE))) {
                bench.writeBacklog(backlog);
            }
            if (workloads.contains(Topologies.RESTORE)) {
                bench.load.fill(
                        bench.libraries.create(Topologies.STATE), restored, restored, System.currentTimeMillis());
            }
            Machine.sync();
            for (String workload : workloads) {
                long records = workload.equals(Topologies.RESTORE) ? restored : backlog;
                new Rounds(run, bench.libraries, workload, records).compare();
            }
        }
    }

    private void writeBacklog(long records) throws Exception {
        long nowMs = System.currentTimeMillis();
        load.fill(libraries.create(Topologies.TABLE), Load.KEYS, Load.KEYS, nowMs - records);
        load.fill(libraries.create(Topologies.INPUT), records, Load.KEYS, nowMs);
    }

    /** The delay of results under a light load, after a backlog has warmed the JVM. */
    public static void latency(Run run) throws Exception {
        List<String> workloads = run.workloads("map", "count", "window", "join");
        long records = run.size(1_200_000, 30_000);
        try (StreamsBench bench = new StreamsBench(run)) {
            bench.writeBacklog(records);
            for (String workload : workloads) {
                for (String product : Libraries.PRODUCTS) {
                    TimeLimit.run(
                            product + "'s " + workload,
                            Duration.ofSeconds(180 + records / 5_000),
                            () -> bench.latency(product, workload, records));
                }
            }
        }
    }

    private void latency(String product, String workload, long records) throws Exception {
        String id = product + "-" + workload;
        String output = libraries.create(id + "-out");
        try (ApplicationProcess application = libraries.launch(product, workload, workload)) {
            application.start(id);
            application.awaitRecords(records);
            run.recorder(product, workload).add("p99_ms", load.p99Ms(Topologies.INPUT, output));
        }
        libraries.deleteTopicsOf(id);
    }

    /** The longest silence after one of two instances is killed. */
    public static void failover(Run run) throws Exception {
        int stateMib = run.size(1_024, 8);
        try (StreamsBench bench = new StreamsBench(run)) {
            for (String product : Libraries.PRODUCTS) {
                TimeLimit.run(
                        product + "'s failover",
                        Duration.ofSeconds(400 + stateMib / 2),
                        () -> bench.failover(product, stateMib * 1024L));
            }
        }
    }

    private void failover(String product, long keys) throws Exception {
        String id = product + "-failover";
        String input = libraries.create(id + "-in");
        String output = libraries.create(id + "-out");
        try (ApplicationProcess survivor = libraries.launch(product, Topologies.FAILOVER, "survivor");
                ApplicationProcess victim = libraries.launch(product, Topologies.FAILOVER, "victim")) {
            survivor.start(id);
            victim.start(id);
            victim.awaitReady();
            survivor.awaitReady();
            load.fill(input, keys, keys, System.currentTimeMillis());
            load.awaitRecords(output, keys);
            // Ready again means that the standbys have caught up.
            victim.awaitReady();
            survivor.awaitReady();
            run.recorder(product, "failover")
                    .add("longest_gap_s", load.longestGapSeconds(input, output, victim::close));
        }
        libraries.deleteTopicsOf(id);
    }

    @Override
    public void close() {
        load.close();
    }
}
