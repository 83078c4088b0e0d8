package io.ottla.multinode.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/**
 * A cluster is whole when it lacks nothing. Every node sees all brokers, and every partition with a leader and all its replicas in
 * sync. Every node is ready without a warning, and reaches the controller. The journal has all its voters.
 */
public final class Wholeness {
    /** A topic whose name ends so has two replicas, and every other has three. */
    public static final String OF_TWO_REPLICAS = "-pairs";

    private static final int REPLICAS = 3;
    private static final Duration POLL = Duration.ofMillis(100);

    private Wholeness() {}

    /** Waits until the cluster of these nodes is whole. The failure names the first thing that it still lacks. */
    public static void await(ClusterOfProcesses cluster, List<Integer> nodes) {
        Awaitility.await("a whole cluster of " + nodes)
                .atMost(ClusterOfProcesses.WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .failFast(() ->
                        nodes.forEach(number -> assertThat(cluster.node(number).isAlive())
                                .as(() -> "node " + number + " runs; its log:\n"
                                        + cluster.node(number).log())
                                .isTrue()))
                .untilAsserted(() -> check(cluster, nodes));
    }

    private static void check(ClusterOfProcesses cluster, List<Integer> nodes) {
        try {
            for (int number : nodes) {
                checkView(number, cluster.seenBy(number), Set.copyOf(nodes));
                checkHealth(number, cluster.node(number).readiness());
            }
            for (int number : nodes) {
                assertThat(NodeView.askController(cluster.node(number).bootstrap()))
                        .as("the controller's answer through node %s", number)
                        .containsOnly(Errors.NONE);
            }
            checkVoters(cluster.node(nodes.get(0)).bootstrap(), nodes);
        } catch (UncheckedIOException | KafkaException e) {
            throw new AssertionError("a node does not answer: " + e, e);
        }
    }

    private static void checkView(int number, NodeView view, Set<Integer> nodes) {
        assertThat(view.brokers()).as("brokers for node %s", number).isEqualTo(nodes);
        view.partitions().forEach((partition, replicas) -> {
            String seen = partition + " for node " + number + ": " + replicas;
            assertThat(replicas.assigned())
                    .as(seen)
                    .hasSize(Math.min(partition.topic().endsWith(OF_TWO_REPLICAS) ? 2 : REPLICAS, nodes.size()))
                    .isSubsetOf(nodes)
                    .isEqualTo(replicas.inSync())
                    .contains(replicas.leader());
        });
    }

    private static void checkHealth(int number, Health health) {
        assertThat(health.status()).as("node %s: %s", number, health.body()).isEqualTo(200);
        assertThat(health.warnings())
                .as("warnings of node %s: %s", number, health.body())
                .isEmpty();
    }

    /** A voter whose folder is gone stays listed under its node id until it is exchanged, but has no log end. */
    private static void checkVoters(String bootstrap, List<Integer> nodes) {
        try (Admin admin = JavaClients.admin(bootstrap)) {
            QuorumInfo quorum = JavaClients.get(admin.describeMetadataQuorum().quorumInfo());
            assertThat(quorum.voters())
                    .as("voters of %s", quorum)
                    .hasSize(nodes.size() < REPLICAS ? 1 : REPLICAS)
                    .allMatch(voter -> voter.logEndOffset() >= quorum.highWatermark(), "has the whole journal")
                    .map(QuorumInfo.ReplicaState::replicaId)
                    .doesNotHaveDuplicates()
                    .isSubsetOf(nodes);
        }
    }
}
