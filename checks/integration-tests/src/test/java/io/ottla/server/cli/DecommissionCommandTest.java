package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code cluster decommission} says before it begins, and while it is stuck. */
@Tag("system")
@Tag("part:cluster")
class DecommissionCommandTest {
    @Test
    void itNamesTheLossesFirstAndThenWhatHoldsItUp() throws Exception {
        try (OttlaCluster cluster = SmallClusters.builder()
                        .brokers(2)
                        .set("ottla.balance.mode", "plan")
                        .set("ottla.metadata.voters", "1")
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            Operator operator = new Operator(cluster);
            admin.createTopics(
                            List.of(new NewTopic("pairs", 1, (short) 2), new NewTopic("single", Map.of(0, List.of(2)))))
                    .all()
                    .get();
            assertThat(operator.typing("9\n", 1, "cluster decommission 2"))
                    .contains("only 1 copy", "nothing was changed");
            assertThat(operator.run(2, "cluster decommission 2")).contains("only 1 copy", "--yes");
            assertThat(operator.run(0, "cluster balance")).doesNotContain("Decommission");

            operator.run(0, "setting set --node 1 cordoned.log.dirs=*");
            assertThat(operator.run(1, "cluster decommission 2 --timeout 0 --yes"))
                    .contains("only 1 copy");

            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(operator.run(1, "cluster decommission 2 --timeout 0"))
                            .contains("waiting: no broker takes single-0", "uncordon", "--undo ends it"));
            assertThat(operator.run(0, "cluster balance"))
                    .contains("Decommission of broker 2: stuck, with ")
                    .doesNotContain("The cluster is balanced");
        }
    }
}
