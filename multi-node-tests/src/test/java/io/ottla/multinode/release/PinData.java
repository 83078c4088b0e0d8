package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;

/** Two partitions that an explicit assignment has pinned to node 1. */
final class PinData {
    private PinData() {}

    static void write(OttlaProcess node) {
        JavaClients.createTopic(node.bootstrap(), new NewTopic("pinned", Map.of(0, List.of(1), 1, List.of(1))));
    }

    static void assertWhole(OttlaProcess node) {
        await().atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(Ottla.at(node.bootstrap(), "cluster", "balance", "--json")
                                .output())
                        .contains("\"pinnedPartitions\" : 2,"));
    }
}
