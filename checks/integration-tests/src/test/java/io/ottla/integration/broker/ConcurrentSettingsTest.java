package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("part:broker")
class ConcurrentSettingsTest {
    private static final String LIST = "leader.replication.throttled.replicas";
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, "orders");

    @Test
    void everyAppendOfManyAtOnceCounts() throws Exception {
        List<String> elements =
                IntStream.range(0, 8).mapToObj(number -> number + ":1").toList();
        List<Admin> admins = new ArrayList<>();
        try (OttlaCluster cluster =
                OttlaCluster.builder().topic(TOPIC.name(), 1).start()) {
            for (int client = 0; client < elements.size(); client++) {
                admins.add(Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers())));
                admins.get(client).describeConfigs(List.of(TOPIC)).all().get();
            }
            List<KafkaFuture<Void>> answers = new ArrayList<>();
            for (int client = 0; client < elements.size(); client++) {
                var append =
                        new AlterConfigOp(new ConfigEntry(LIST, elements.get(client)), AlterConfigOp.OpType.APPEND);
                answers.add(admins.get(client)
                        .incrementalAlterConfigs(Map.of(TOPIC, List.of(append)))
                        .all());
            }
            KafkaFuture.allOf(answers.toArray(KafkaFuture<?>[]::new)).get();

            String list = admins.get(0)
                    .describeConfigs(List.of(TOPIC))
                    .all()
                    .get()
                    .get(TOPIC)
                    .get(LIST)
                    .value();
            assertThat(list.split(",", -1)).containsExactlyInAnyOrderElementsOf(elements);
        } finally {
            admins.forEach(Admin::close);
        }
    }
}
