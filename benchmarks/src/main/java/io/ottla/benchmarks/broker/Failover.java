package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;

/**
 * A partition's leader is killed or paused while a client writes numbered records. Measures how long nothing is acknowledged, and checks
 * that each acknowledged record is there once and in order, at once and after the node is back.
 */
public final class Failover {
    private static final long FAULT_AT_MS = 5_000;
    private static final long PAUSE_MS = 15_000;
    /** Writing ends when the records of this many seconds after the fault and the election are acknowledged. */
    private static final int RECOVERED_S = 2;

    private final Cluster cluster;
    private final String topic;
    private final boolean pauses;
    private final boolean hitsController;

    private Failover(Cluster cluster, String workload) {
        this.cluster = cluster;
        this.topic = workload;
        this.pauses = workload.startsWith("pause");
        this.hitsController = workload.endsWith("controller");
    }

    /** Each round has new clusters, one at a time. A cluster takes all faults, and is whole before each. */
    public static void measure(Run run) throws Exception {
        List<String> workloads = run.workloads("kill", "kill-controller", "pause", "pause-controller");
        for (int round = 1; round <= run.rounds(5); round++) {
            for (String product : run.brokers(round)) {
                try (Cluster cluster = run.cluster(product, 3).start()) {
                    for (String workload : workloads) {
                        new Failover(cluster, workload).measure(run.recorder(product, workload));
                    }
                }
            }
        }
    }

    private void measure(Samples.Recorder recorder) throws Exception {
        int victim = createTopic();
        try (Admin watcher = cluster.clients()
                        .admin(
                                "request.timeout.ms=1000",
                                "default.api.timeout.ms=2000",
                                "reconnect.backoff.max.ms=100");
                NumberedWriter writer = new NumberedWriter(cluster.clients(), topic)) {
            if (leader(watcher) != victim) {
                throw new IllegalStateException("node " + victim + " does not lead " + topic);
            }
            Thread.sleep(FAULT_AT_MS);
            long fault = System.nanoTime();
            FutureTask<Double> election = new FutureTask<>(() -> awaitOtherLeader(watcher, victim, fault));
            new Thread(election, "election").start();
            hit(victim);
            recorder.add("new_leader_seen_ms", election.get());
            writer.finishAfter(RECOVERED_S);
            recorder.add("longest_ack_gap_ms", writer.longestGapMs());
            writer.verify();

            long restart = System.nanoTime();
            cluster.start();
            if (!pauses) {
                recorder.add("whole_after_restart_ms", TimeLimit.msSince(restart));
            }
            writer.verify();
        }
    }

    /** Creates the topic, and returns the node that leads it. */
    private int createTopic() throws Exception {
        int controller;
        try (Admin admin = cluster.clients().admin()) {
            controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }
        List<Integer> replicas = new ArrayList<>(List.of(1, 2, 3));
        Collections.shuffle(replicas);
        replicas.sort(Comparator.comparing(node -> (node == controller) != hitsController));
        cluster.clients().create(new NewTopic(topic, Map.of(0, replicas)).configs(Map.of("min.insync.replicas", "2")));
        return replicas.get(0);
    }

    private void hit(int victim) throws Exception {
        if (pauses) {
            cluster.node(victim).signal("STOP");
            Thread.sleep(PAUSE_MS);
            cluster.node(victim).signal("CONT");
        } else {
            cluster.kill(victim);
        }
    }

    private double awaitOtherLeader(Admin watcher, int victim, long faultNanos) throws Exception {
        TimeLimit.await("a new leader", () -> {
            Thread.sleep(40);
            try {
                int leader = leader(watcher);
                return leader > 0 && leader != victim;
            } catch (ExecutionException askedTheVictim) {
                return false;
            }
        });
        return TimeLimit.msSince(faultNanos);
    }

    private int leader(Admin admin) throws ExecutionException, InterruptedException {
        Node leader = admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .get(0)
                .leader();
        return leader == null ? -1 : leader.id();
    }
}
