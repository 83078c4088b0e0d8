package io.ottla.multinode.streams;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Peers;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ottla's engine keeps exact counts on Ottla while an instance and both kinds of coordinator are killed. */
@Tag("long")
@Tag("part:streams")
class StreamsEngineIT {
    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.of(3);

    @RegisterExtension
    final Peers peers = new Peers();

    private final ClusterOfProcesses cluster = EXTENSION.cluster();

    @Test
    void countsStayExactThroughKills() {
        StreamsIT.createTopics(cluster);
        ExactWordCount count = new ExactWordCount(peers, cluster.bootstrap(), "num.standby.replicas=1");
        count.killAndRestartInstance();

        int groupCoordinator = StreamsIT.coordinator(cluster);
        cluster.node(groupCoordinator).kill9();
        count.awaitProgress();
        cluster.node(groupCoordinator).restart();
        cluster.awaitBrokers(1, 2, 3);
        count.awaitProgress();

        int transactionCoordinator = transactionCoordinator();
        cluster.node(transactionCoordinator).kill9();
        cluster.node(transactionCoordinator).restart();
        cluster.awaitBrokers(1, 2, 3);
        count.awaitProgress();
        count.assertExact();
    }

    private int transactionCoordinator() {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            return JavaClients.get(admin.listTransactions().allByBrokerId()).entrySet().stream()
                    .filter(node -> !node.getValue().isEmpty())
                    .findFirst()
                    .orElseThrow()
                    .getKey();
        }
    }
}
