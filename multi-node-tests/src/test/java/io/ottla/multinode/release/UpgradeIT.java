package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import io.ottla.multinode.workload.Workload;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes of the first release are upgraded one by one under load, rolled back, and upgraded for good. */
class UpgradeIT {
    private static final String LEVEL = "ottla.version";
    private static final String TOPIC = "upgrade";
    private static final long RECORDS = 300;

    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.with(
            3,
            settings -> settings.running(Version.FIRST_RELEASE)
                    .with("offsets.topic.num.partitions", "3")
                    .with("transaction.state.log.num.partitions", "3")
                    .with("log.initial.task.delay.ms", "0")
                    .with("log.cleaner.backoff.ms", "200"));

    private final ClusterOfProcesses cluster = EXTENSION.cluster();

    @Test
    void upgradesRollsBackAndRaisesTheLevelWithoutLoss() {
        ReleaseData data = ReleaseData.write(cluster.node(1), 3);
        try (Workload workload = Workload.replicated(cluster, TOPIC, 3)) {
            workload.awaitProgress(RECORDS);
            roll(workload, Version.TODAY, 1, 2, 3);
            assertThat(level()).isEqualTo(1);

            roll(workload, Version.FIRST_RELEASE, 1);
            assertThatThrownBy(() -> setLevel(2, FeatureUpdate.UpgradeType.UPGRADE))
                    .hasStackTraceContaining(LEVEL);
            int[] alsoRolledBack = Form.of(new int[0], new int[] {2, 3});
            roll(workload, Version.FIRST_RELEASE, alsoRolledBack);

            roll(workload, Version.TODAY, 1);
            roll(workload, Version.TODAY, alsoRolledBack);
            assertThat(level()).isEqualTo(1);
            // The controller learns the restarted node's version from its first heartbeat.
            await().atMost(ClusterOfProcesses.WITHIN)
                    .ignoreExceptionsInstanceOf(InvalidUpdateVersionException.class)
                    .untilAsserted(() -> setLevel(2, FeatureUpdate.UpgradeType.UPGRADE));
            await().atMost(ClusterOfProcesses.WITHIN).until(() -> level() == 2);
            assertThatThrownBy(() -> setLevel(1, FeatureUpdate.UpgradeType.UNSAFE_DOWNGRADE))
                    .hasStackTraceContaining(LEVEL);
            workload.awaitProgress(RECORDS);
            workload.finish();
        }
        data.assertWhole(cluster.node(2));
    }

    private void roll(Workload workload, Version version, int... nodes) {
        for (int number : nodes) {
            List.of(TOPIC, "__consumer_offsets", "__transaction_state").forEach(cluster::awaitAllInSync);
            OttlaProcess node = cluster.node(number);
            assertThat(node.terminate()).isZero();
            assertThat(node.log()).doesNotContain("knows no message", "cannot be read");
            node.switchTo(version);
            node.restart();
            cluster.awaitAgreement(1, 2, 3);
            workload.awaitProgress(RECORDS);
        }
    }

    private int level() {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            return JavaClients.get(admin.describeFeatures().featureMetadata())
                    .finalizedFeatures()
                    .get(LEVEL)
                    .maxVersionLevel();
        }
    }

    private void setLevel(int level, FeatureUpdate.UpgradeType type) {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            JavaClients.get(admin.updateFeatures(
                            Map.of(LEVEL, new FeatureUpdate((short) level, type)), new UpdateFeaturesOptions())
                    .all());
        }
    }
}
