package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a rolling restart waits for. */
@Tag("faults")
@Tag("part:cluster")
class ReadinessTest {
    private static final String THROTTLE = "follower.replication.throttled.rate";

    @Test
    @OttlaTest(brokers = 2, settings = "replica.fetch.max.bytes=1000")
    void aRestartedBrokerIsReadyAndTheNextStoppableOnlyWhenItHasCaughtUp(OttlaCluster cluster) throws Exception {
        try (Admin admin = TwoLogDirs.admin(cluster)) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 2)
                            .configs(Map.of("follower.replication.throttled.replicas", "*"))))
                    .all()
                    .get();
            throttle(admin, 1);
            await().until(() -> health(cluster, 1, "stoppable").statusCode() == 200);
            cluster.stopBroker(2);
            TwoLogDirs.write(cluster, "t", 0, 20, "x".repeat(50_000));
            cluster.startBroker(2);

            assertThat(health(cluster, 2, "ready").body()).contains("DOWN", "still catching up: 1");
            assertThat(health(cluster, 1, "stoppable").body()).contains("DOWN", "too few in-sync replicas: 1");

            throttle(admin, Integer.MAX_VALUE);
            await().atMost(TwoLogDirs.PATIENCE)
                    .until(() -> health(cluster, 2, "ready").statusCode() == 200);
            await().until(() -> health(cluster, 1, "stoppable").statusCode() == 200);
        }
    }

    private static void throttle(Admin admin, int bytesPerSecond) throws Exception {
        AlterConfigOp set =
                new AlterConfigOp(new ConfigEntry(THROTTLE, String.valueOf(bytesPerSecond)), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(set)))
                .all()
                .get();
    }

    private static HttpResponse<String> health(OttlaCluster cluster, int broker, String endpoint) throws Exception {
        URI url = URI.create(cluster.httpUrl(broker) + "/health/" + endpoint);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
    }
}
