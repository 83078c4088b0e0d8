package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;

/** A cluster-wide setting that an act needs for a while. Setting and deleting it wait until every node has the change. */
record ClusterSetting(String name, String value) {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    void set(Scene scene) {
        alter(scene, AlterConfigOp.OpType.SET);
    }

    void delete(Scene scene) {
        alter(scene, AlterConfigOp.OpType.DELETE);
    }

    private void alter(Scene scene, AlterConfigOp.OpType change) {
        try (Admin admin = JavaClients.admin(scene.cluster().bootstrap())) {
            // After a start of all nodes on a busy machine, the controller may change more than once.
            Awaitility.await("the change of " + name)
                    .atMost(ClusterOfProcesses.WITHIN)
                    .ignoreExceptions()
                    .untilAsserted(() -> JavaClients.get(admin.incrementalAlterConfigs(Map.of(
                                    ALL_BROKERS, List.of(new AlterConfigOp(new ConfigEntry(name, value), change))))
                            .all()));
            List<ConfigResource> brokers = scene.nodes().stream()
                    .map(node -> new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(node)))
                    .toList();
            scene.watch()
                    .await(
                            name + " on every node",
                            () -> assertThat(JavaClients.get(admin.describeConfigs(brokers)
                                                    .all())
                                            .values())
                                    .allMatch(config -> config.get(name).value().equals(value)
                                            == (change == AlterConfigOp.OpType.SET)));
        }
    }
}
