package io.ottla.multinode.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeAddresses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For a while a follower resolves its leader's name to its own address, as when pods swap their addresses. */
@Tag("long")
@Tag("part:cluster")
class WrongAddressIT {
    private static final String WARNING = "connecting to node 1 again";

    @Test
    void theFollowerWarnsOnceAndCatchesUpWhenTheNameIsRight(@TempDir Path folder) throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 localhost\n");
        int port = FreePorts.inARow(1);
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(
                2,
                NodeSettings.named("WrongAddressIT"),
                (node, same) -> node == 1
                        ? same.at(place("localhost:" + port))
                        : same.at(place("127.0.0.2:" + port))
                                .withEnvironment(
                                        "OTTLA_OPTS", "-Dsun.net.inetaddr.ttl=1 -Djdk.net.hosts.file=" + hosts))) {
            String bootstrap = cluster.node(1).bootstrap();
            JavaClients.createTopic(
                    bootstrap,
                    new NewTopic("orders", Map.of(0, List.of(1, 2))).configs(Map.of("min.insync.replicas", "2")));
            Awaitility.await("the follower's warning")
                    .atMost(ClusterOfProcesses.WITHIN)
                    .until(() -> cluster.node(2).log().contains(WARNING));

            Files.writeString(hosts, "127.0.0.1 localhost\n");

            JavaClients.produce(bootstrap, "orders", 0, 100);
            cluster.awaitAllInSync("orders");
            assertThat(cluster.node(2).log()).containsOnlyOnce(WARNING).contains("is not node 1 of cluster");
            cluster.closeAndForget();
        }
    }

    private static Place place(String kafka) {
        return new Place(new NodeAddresses(kafka, FreePorts.addresses(1).get(0)), List.of());
    }
}
