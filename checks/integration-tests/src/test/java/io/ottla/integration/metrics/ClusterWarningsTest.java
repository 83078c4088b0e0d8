package io.ottla.integration.metrics;

import static io.ottla.integration.metrics.ShownWarnings.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.rest.RestClient;
import io.ottla.testkit.OttlaCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that stays ready while its cluster lacks voters, a controller or a leader says so, and refuses to be stopped. */
@Tag("faults")
@Tag("part:cluster")
class ClusterWarningsTest {
    @Test
    void aClusterGrowsWithTooFewVotersAndThenLosesItsMajority() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start()) {
            ShownWarnings first = new ShownWarnings(cluster, 1);
            assertThat(first.http().get("/health/stoppable").status()).isEqualTo(200);

            cluster.addBroker();
            cluster.stopBroker(2);
            cluster.addBroker();

            first.awaitRaised("too_few_voters", "voters [1, 3]", "call for 3");
            awaitStoppable(first, 503, "would lose its majority");

            cluster.startBroker(2);

            first.awaitNone();
            awaitStoppable(first, 200, "UP");

            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(3, 1)))))
                        .all()
                        .get();
            }
            cluster.killBroker(2);

            first.awaitRaised("too_few_voters", "node 2", "down");

            cluster.killBroker(3);

            first.awaitRaised("no_controller", "controller", "none was heard");
            awaitStoppable(first, 503, "no controller is heard");
            first.awaitRaised("stalled_follower", "orders-0", "following node 3");
            assertThat(first.scrape().values("kafka_server_replicafetchermanager_failedpartitionscount"))
                    .containsExactly(1L);

            cluster.startAll();

            first.awaitNone();
            awaitStoppable(first, 200, "UP");
        }
    }

    private static void awaitStoppable(ShownWarnings node, int status, String text) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            RestClient.Answer answer = node.http().get("/health/stoppable");
            assertThat(answer.raw().body()).contains(text);
            assertThat(answer.status()).isEqualTo(status);
        });
    }
}
