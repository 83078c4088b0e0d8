package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What HTTP clients hold outlasts a replacement of the cluster's secret. */
@Tag("nodes")
@Tag("part:security")
class NewSecretTest {
    private static final ConfigResource SECRET = new ConfigResource(ConfigResource.Type.TOPIC, "/nodes");
    private static final String HOUR = "lease_ms=3600000";
    private static final String V2 = "application/vnd.kafka.v2+json";

    /** A member that has had no call since its node restarted does not run, and only its record says that it exists. */
    @Test
    void anIdleMemberOutlastsIt() throws Exception {
        try (OttlaCluster cluster = SmallClusters.builder().start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            replaceSecret(admin, 1);
            assertThat(admin.listTopics().names().get()).doesNotContain("_ottla_rest_members");
            assertThat(new RestClient(cluster.httpUrl())
                            .send("POST", "/consumers/readers", "{\"name\":\"idle\"}", "Content-Type", V2)
                            .status())
                    .isEqualTo(200);

            restart(cluster);
            replaceSecret(admin, 2);
            restart(cluster);

            assertThat(new RestClient(cluster.httpUrl())
                            .get("/consumers/readers/instances/idle/subscription")
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void aReceiptOutlastsOneReplacement() throws Exception {
        try (OttlaCluster cluster = SmallClusters.builder()
                        .set("share.coordinator.state.topic.num.partitions", "1")
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            QueueCalls queue = new QueueCalls(cluster, admin, new NewTopic("jobs", 1, (short) 1));
            queue.produce("first", "second");
            var jobs = List.of(queue.lease(1, HOUR).get(0), queue.lease(1, HOUR).get(0));

            replaceSecret(admin, 1);
            queue.settle(1, jobs.get(0), "accept");
            replaceSecret(admin, 2);

            assertThat(queue.say(1, jobs.get(1), "accept").status()).isEqualTo(400);
        }
    }

    private static void restart(OttlaCluster cluster) {
        cluster.stopBroker(1);
        cluster.startBroker(1);
    }

    private static void replaceSecret(Admin admin, int count) throws Exception {
        var begin = new AlterConfigOp(new ConfigEntry(SecretReplacement.REPLACE, ""), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(SECRET, List.of(begin))).all().get();
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(admin.describeConfigs(List.of(SECRET))
                                .all()
                                .get()
                                .get(SECRET)
                                .get(SecretReplacement.FINISHED)
                                .value())
                        .isEqualTo(String.valueOf(count)));
    }
}
