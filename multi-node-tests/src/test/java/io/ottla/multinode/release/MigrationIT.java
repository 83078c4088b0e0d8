package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An operator brings three nodes of a release below level 5 to today's build, and first tries a rolling upgrade. */
@Tag("faults")
@Tag("part:release")
class MigrationIT {
    static List<Version> releases() {
        return Form.of(
                List.of(Version.V0_3_0),
                Version.releases().stream()
                        .filter(release -> release.level() < Migration.LEVEL)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aRunningClusterIsLeftAloneAndAStoppedOneMigratesWithAMajority(Version release) {
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(3, Upgrade.settings(release))) {
            ReleaseData data = ReleaseData.write(cluster.node(1), 3);
            OttlaProcess first = cluster.node(1);
            assertThat(first.terminate()).isZero();
            Map<Path, Long> before = stored(first);

            relaunch(first, Version.TODAY);
            assertRefused(first);
            assertThat(stored(first)).isEqualTo(before);
            assertANewNodeIsRefused(cluster);

            cluster.node(2).kill9();
            cluster.node(3).kill9();
            first.relaunch();
            await().atMost(ClusterOfProcesses.WITHIN)
                    .until(() -> first.log().contains("no answer from the voters [2, 3]"));
            assertThat(stored(first)).isEqualTo(before);

            relaunch(cluster.node(2), Version.TODAY);
            first.awaitReady();
            cluster.node(2).awaitReady();
            Migration.assertDone(first);

            // The preview cannot refuse a level that it does not know.
            if (release != Version.PREVIEW) {
                cluster.node(3).relaunch();
                assertThat(cluster.node(3).awaitExit()).isNotZero();
                assertThat(cluster.node(3).log()).contains("level " + Migration.LEVEL, "newer version");
            }
            relaunch(cluster.node(3), Version.TODAY);
            cluster.node(3).awaitReady();
            cluster.awaitAgreement(1, 2, 3);
            List.of("ledger", "table", "_schemas", "__consumer_offsets", "__transaction_state")
                    .forEach(cluster::awaitAllInSync);
            data.assertWhole(cluster.node(3));
            cluster.closeAndForget();
        }
    }

    private static void assertANewNodeIsRefused(ClusterOfProcesses cluster) {
        try (OttlaProcess node = OttlaProcess.launch(NodeSettings.named("migration-new")
                .inCluster(List.of("--akka", "127.0.0.1:0", "--join", cluster.akka(2))))) {
            assertRefused(node);
            node.closeAndForget();
        }
    }

    private static void assertRefused(OttlaProcess node) {
        assertThat(node.awaitExit()).isNotZero();
        assertThat(node.log().lines())
                .last()
                .asString()
                .contains("older version", "stop all nodes, then start them with this version");
    }

    private static void relaunch(OttlaProcess node, Version version) {
        node.switchTo(version);
        node.relaunch();
    }

    /** Everything in the node's folders but its own log. */
    private static Map<Path, Long> stored(OttlaProcess node) {
        Map<Path, Long> files = Folders.checksums(node.data());
        files.keySet().removeIf(file -> file.startsWith("logs"));
        return files;
    }
}
