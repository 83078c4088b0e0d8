package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Throughput, CPU and latency of warm brokers. All brokers of a benchmark run at once and are sampled in turn. */
public final class WarmBenchmarks {
    private static final double SAMPLE_S = 2.5;

    private WarmBenchmarks() {}

    public static void oneNode(Run run) throws Exception {
        compare(run, 1, run.workloads("produce-1KiB", "produce-100B", "fetch", "end-to-end"));
    }

    public static void replicated(Run run) throws Exception {
        compare(run, 3, run.workloads("replicate-1KiB"));
    }

    public static void compression(Run run) throws Exception {
        compare(run, 1, run.workloads("produce-lz4", "produce-zstd"));
    }

    private static void compare(Run run, int nodes, List<String> workloads) throws Exception {
        List<Broker> brokers = new ArrayList<>();
        for (String product : run.writingBrokers(1)) {
            brokers.add(run.cluster(product, nodes, Cluster.SAMPLING).start().broker());
        }
        new Comparison(run, run.sample(SAMPLE_S), brokers).warm(workloads, run.rounds(5));
    }

    public static void floor(Run run) throws Exception {
        List<String> workloads = run.workloads("produce-1KiB", "fetch");
        int port = run.ports(1);
        Child server = Child.start(
                run.log("floor"),
                Map.of(),
                Child.program(FloorServer.class, port, run.work("floor").resolve("data")));
        Broker floor =
                new Broker(run.comparedWith(Comparison.FLOOR), Clients.of("127.0.0.1:" + port), List.of(server.pid()));
        Broker ottla = run.cluster(Run.OTTLA, 1, Cluster.SAMPLING).start().broker();
        new Comparison(run, run.sample(SAMPLE_S), List.of(ottla, floor)).warm(workloads, run.rounds(3));
    }

    public static void recordSizes(Run run) throws Exception {
        List<String> workloads = run.workloads("bytes-10", "bytes-100", "bytes-1024", "bytes-32768", "bytes-1048576");
        Broker ottla = run.cluster(Run.OTTLA, 1, Cluster.SAMPLING)
                .with("message.max.bytes=2097152")
                .start()
                .broker();
        new Comparison(run, run.sample(0.8), List.of(ottla)).warm(workloads, run.rounds(3));
    }
}
