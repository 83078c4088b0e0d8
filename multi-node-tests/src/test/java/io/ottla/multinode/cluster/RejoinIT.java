package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeNetwork;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Site;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node comes back after it was downed, and one of the two nodes that could tell it so has ended (safety rule M4). */
@Tag("faults")
@Tag("part:cluster")
class RejoinIT {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final NodeSettings SETTINGS = NodeSettings.named("rejoin").with("ottla.insecure.accepted", "true");

    @ParameterizedTest(name = "the next controller has ended: {0}")
    @ValueSource(booleans = {false, true})
    void theTwoNodesThatRunGoOn(boolean controllerEnds) {
        try (NodeNetwork network = NodeNetwork.create(NODES.size());
                ClusterOfProcesses cluster = ClusterOfProcesses.start(
                        NODES.stream().map(host -> Site.in(network, host)).toList(), SETTINGS, (_, own) -> own)) {
            // The controller's node is downed within seconds.
            int downed = cluster.controller();
            List<Integer> others = NODES.stream().filter(node -> node != downed).toList();
            for (int other : others) {
                network.cut(
                        "from" + other,
                        network.hostOf(cluster.site(other)),
                        network.hostOf(cluster.site(downed)),
                        NodeNetwork.Loss.DROPPED);
            }
            cluster.awaitAgreement(others.toArray(Integer[]::new));
            int next = cluster.controllerSeenBy(others.getFirst());
            int third = others.get(1 - others.indexOf(next));
            int survivor = controllerEnds ? third : next;

            cluster.node(controllerEnds ? next : third).kill9();
            network.heal("from" + survivor);

            cluster.awaitAgreement(downed, survivor);
            String bootstrap = cluster.node(downed).bootstrap();
            JavaClients.createTopic(bootstrap, new NewTopic("orders", Map.of(0, List.of(downed, survivor))));
            JavaClients.produce(bootstrap, "orders", 0, 10);
            assertThat(JavaClients.readAll(bootstrap, "orders")).hasSize(10);
            cluster.closeAndForget();
        }
    }
}
