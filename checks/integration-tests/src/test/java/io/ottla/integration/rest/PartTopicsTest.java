package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The topics of the parts, as a cluster grows from one node to three. */
@Tag("nodes")
@Tag("part:http")
class PartTopicsTest {
    @Test
    void theyGainReplicasUpToTheirSettingAndOtherTopicsDoNot() throws Exception {
        Map<String, Integer> wanted = Map.of(
                "_schemas", 2,
                "_ottla_rest_members", 3,
                "_ottla_link_offsets", 3,
                "_ottla-connect-configs", 3,
                "_ottla-connect-offsets", 3,
                "_ottla-connect-status", 3,
                "_ottla-connect-configs-placement", 3,
                "orders", 1);
        try (OttlaCluster nodes = SmallClusters.builder()
                        .set("ottla.registry.replication.factor", "2")
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
            // As an earlier release has left them.
            admin.createTopics(wanted.keySet().stream()
                            .map(name -> new NewTopic(name, name.endsWith("status") ? 5 : 1, (short) 1)
                                    .configs(Map.of("cleanup.policy", "compact")))
                            .toList())
                    .all()
                    .get();

            nodes.addBroker();
            nodes.addBroker();

            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> admin.describeTopics(List.copyOf(wanted.keySet()))
                            .allTopicNames()
                            .get()
                            .forEach((name, topic) -> assertThat(topic.partitions())
                                    .as(name)
                                    .allMatch(partition -> partition.isr().size() == wanted.get(name))));
            await().untilAsserted(() -> assertThat(durable(admin, wanted.keySet()))
                    .containsExactlyInAnyOrder("_schemas", "_ottla-connect-configs"));
        }
    }

    private static List<String> durable(Admin admin, Set<String> topics) throws Exception {
        var resources = topics.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        return admin.describeConfigs(resources).all().get().entrySet().stream()
                .filter(topic -> topic.getValue().get("flush.messages").value().equals("1"))
                .map(topic -> topic.getKey().name())
                .toList();
    }
}
