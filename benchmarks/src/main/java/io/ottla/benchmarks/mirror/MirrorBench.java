package io.ottla.benchmarks.mirror;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Percentiles;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** A link, a flow and MirrorMaker 2 copy from the node "east" to a new node "west", near and over a round trip of 100 ms. */
public final class MirrorBench {
    private static final int BACKLOG_PARTITIONS = 6;
    private static final int FAILOVER_PARTITIONS = 100;
    private static final int ROUND_TRIP_MS = 100;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String NO_AUTO_CREATION = "auto.create.topics.enable=false";

    private interface Step {
        void run(Copier copier) throws Exception;
    }

    private final Run run;
    private final Cluster east;
    /** 6 GB of warm-up, then 1 GB. */
    private final long records;

    private Broker source;

    private MirrorBench(Run run) throws Exception {
        this.run = run;
        records = run.size(6_860_000, 700_000);
        east = run.cluster("east", 1, NO_AUTO_CREATION).startParts();
        source = east.broker();
    }

    public static void measure(Run run) throws Exception {
        List<String> copiers = run.workloads(Copier.LINK, Copier.FLOW, run.comparedWith(Copier.MIRROR_MAKER));
        new MirrorBench(run).measure(copiers);
    }

    private void measure(List<String> copiers) throws Exception {
        new Topic(east.address(1), "backlog", BACKLOG_PARTITIONS).fill(records);
        new Topic(east.address(1), "wide", FAILOVER_PARTITIONS).fill(FAILOVER_PARTITIONS);
        for (String name : copiers) {
            step(name, east.address(1), "backlog,live-" + name, this::near);
        }
        if (copiers.contains(Copier.LINK)) {
            step(Copier.LINK, east.address(1), "wide", this::failover);
        }
        east.stop();
        int relayPort = run.ports(1);
        Child relay = Child.start(
                run.log("relay"), Map.of(), Child.program(Relay.class, relayPort, east.port(1), ROUND_TRIP_MS));
        source = east.with("advertised.listeners=PLAINTEXT://127.0.0.1:" + relayPort)
                .startParts()
                .broker()
                .plus(relay.pid());
        for (String name : copiers) {
            step(name, "127.0.0.1:" + relayPort, "backlog", copier -> copy(copier, true));
        }
    }

    private void step(String name, String sourceAddress, String topics, Step step) throws Exception {
        Machine.sync();
        try (Cluster west = run.cluster("west", 1, NO_AUTO_CREATION).startParts();
                Copier copier = new Copier(run, name, sourceAddress, topics, west)) {
            TimeLimit.run("the " + name + " of " + topics, LIMIT, () -> step.run(copier));
        }
    }

    private void near(Copier copier) throws Exception {
        Topic live = new Topic(east.address(1), "live-" + copier.name(), 1);
        live.fill(1);
        copy(copier, false);
        Percentiles delays = Percentiles.of(AddedDelay.measure(live, awaitCopy(copier, live.name(), 1), seconds()));
        run.recorder(copier.name(), "delay").add("added_p50_ms", delays.ms(50));
        run.recorder(copier.name(), "delay").add("added_p99_ms", delays.ms(99));
    }

    /** Near, only the last seventh of the records is timed. Far, the first hundredth is warm-up, and the time is limited. */
    private void copy(Copier copier, boolean far) throws Exception {
        Topic copy = copier.copyOf("backlog", BACKLOG_PARTITIONS);
        try (Admin admin = copy.admin()) {
            admin.listTopics().names().get(); // The client is connected before copying begins.
            Broker side = copier.start();
            long from = copy.await(admin, far ? records / 100 : records / 7 * 6);
            long start = System.nanoTime();
            CpuTimes before = CpuTimes.read(side, List.of(side, source));
            long to = from;
            while (to < records && (!far || TimeLimit.msSince(start) < seconds() * 1000)) {
                Thread.sleep(Topic.POLL_MS);
                to = copy.size(admin);
            }
            double elapsedMs = TimeLimit.msSince(start);
            CpuTimes used = CpuTimes.read(side, List.of(side, source)).since(before);
            if (to == from) {
                throw new Refusal(
                        "the copy stood at " + to + " of " + records + " records while it was timed; raise --size");
            }
            double gigabytes = (to - from) * Topic.RECORD_BYTES / 1e9;
            Samples.Recorder recorder = run.recorder(copier.name(), far ? "copy-100ms" : "copy");
            recorder.add("MB_per_s", 1e6 * gigabytes / elapsedMs);
            recorder.noise(used.othersPercent());
            if (!far) {
                recorder.add("cpu_s_per_GB", used.broker() / gigabytes);
                recorder.add("cpu_without_jit_s_per_GB", used.withoutCompiler() / gigabytes);
                recorder.add("rss_MiB", side.residentMiB());
                if (!used.isWarm()) {
                    recorder.notWarm();
                }
            }
        }
    }

    private void failover(Copier link) throws Exception {
        link.start();
        LinkFailover times = LinkFailover.measure(awaitCopy(link, "wide", FAILOVER_PARTITIONS), link::failOver);
        run.recorder(link.name(), "failover").add("first_write_ms", times.firstWriteMs());
        run.recorder(link.name(), "failover").add("all_partitions_ms", times.allPartitionsMs());
    }

    private int seconds() {
        return (int) Math.max(2, run.sample(8).toSeconds());
    }

    private static Topic awaitCopy(Copier copier, String name, int partitions) throws Exception {
        Topic copy = copier.copyOf(name, partitions);
        try (Admin admin = copy.admin()) {
            copy.await(admin, partitions);
        }
        return copy;
    }
}
