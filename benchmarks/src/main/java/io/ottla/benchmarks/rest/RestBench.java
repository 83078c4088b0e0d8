package io.ottla.benchmarks.rest;

import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.WarmUp;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;

/** The REST proxy beside Kafka's Java clients, the memory of idle streams, and the registry. */
public final class RestBench {
    static final String JAVA_CLIENT = "java-client";

    private static final int IDLE_STREAMS = 1_000;
    private static final int REGISTRATIONS = 100;

    private RestBench() {}

    /** Look-ups use the node that the records have warmed; the other workloads have new nodes. */
    public static void measure(Run run) throws Exception {
        run.comparedWith(JAVA_CLIENT);
        List<String> workloads = run.workloads("records", "lookup", "idle-streams", "register");
        try (Cluster node = run.cluster(Run.OTTLA, 1, "log.segment.delete.delay.ms=100")) {
            if (workloads.contains("records")) {
                records(run, node.startParts());
            }
            if (workloads.contains("lookup")) {
                new Lookups(node.startParts()).measure(run);
            }
        }
        if (workloads.contains("idle-streams")) {
            try (Cluster node = run.cluster(Run.OTTLA, 1).startParts()) {
                new IdleStreams(node.http(1), node.node(1).pid(), clusterPath(node))
                        .measure(run.recorder(Run.OTTLA, "idle-streams"), run.isSmoke() ? 50 : IDLE_STREAMS);
            }
        }
        if (workloads.contains("register")) {
            Cluster nodes = run.cluster(Run.OTTLA, 3).startParts();
            new RegistryBench(List.of(nodes.http(1), nodes.http(2), nodes.http(3)))
                    .measure(run, nodes.broker(), run.isSmoke() ? 10 : REGISTRATIONS);
        }
    }

    private static void records(Run run, Cluster node) throws Exception {
        int records = Math.max(1, run.size(200_000, 5_000) / RecordsBench.BATCH) * RecordsBench.BATCH;
        RecordsBench bench = new RecordsBench(node.http(1), node.address(1), clusterPath(node), records);
        WarmUp.run(run, run.recorder(Run.OTTLA, "records"), () -> costOfRound(bench, node.broker()));
        for (int round = 1; round <= run.rounds(3); round++) {
            bench.round(round).forEach((workload, rates) -> {
                run.recorder(Run.OTTLA, workload).add("records_per_s", rates.http());
                run.recorder(JAVA_CLIENT, workload).add("records_per_s", rates.javaClient());
            });
        }
    }

    /** The Java clients run in this JVM, whose compiler must be nearly idle too. */
    private static WarmUp.Cost costOfRound(RecordsBench bench, Broker node) throws Exception {
        Broker client = new Broker(
                JAVA_CLIENT, node.clients(), List.of(ProcessHandle.current().pid()));
        CpuTimes before = CpuTimes.read(client, List.of());
        WarmUp.Cost ofNode = WarmUp.Cost.of(node, () -> bench.round(1));
        double ofClient = CpuTimes.read(client, List.of()).since(before).compilerPercent();
        return new WarmUp.Cost(ofNode.cpu(), Math.max(ofNode.compilerPercent(), ofClient));
    }

    static String clusterPath(Cluster node) throws Exception {
        try (Admin admin = node.clients().admin()) {
            return "/v3/clusters/" + admin.describeCluster().clusterId().get();
        }
    }
}
