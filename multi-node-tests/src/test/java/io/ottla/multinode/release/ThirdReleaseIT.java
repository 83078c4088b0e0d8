package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What one node of the third release wrote and answered, held against today's build. */
@Tag("system")
@Tag("part:release")
class ThirdReleaseIT {
    private static final String SCRIPT = "third-release.sh";

    /** {@link UpgradeIT} opens folders that were closed cleanly. */
    static List<Boolean> killed() {
        return Form.of(List.of(true), List.of(true, false));
    }

    @ParameterizedTest
    @MethodSource("killed")
    void itsDataOpensWholeAndItsScriptPrintsTheSame(boolean killed, @TempDir Path folder) throws IOException {
        NodeSettings settings = TierData.enable(
                ReleaseData.enable(NodeSettings.named("third-release")),
                Files.createDirectory(folder.resolve("store")));
        try (OttlaProcess node = OttlaProcess.start(settings.running(Version.THIRD_RELEASE)
                .with("share.coordinator.state.topic.num.partitions", "3")
                .with("ottla.connect.offset.flush.interval.ms", "200"))) {
            ReleaseData data = ReleaseData.write(node, 1);
            TierData tier = TierData.write(node, 1);
            PinData.write(node);
            ConnectorData connector = ConnectorData.write(node, folder);
            StreamsData streams = StreamsData.write(node, folder);
            String printed = Scripts.run(SCRIPT, node, folder);
            QueueData.write(node, 1);
            String clusterId = ReleaseData.clusterId(node);
            if (killed) {
                node.kill9();
            } else {
                node.terminate();
            }
            try (OttlaProcess restored = OttlaProcess.start(settings.renamed("third-release-restored"))) {
                tier.assertRestored(restored, clusterId);
                restored.closeAndForget();
            }
            node.switchTo(Version.TODAY);
            node.restart();

            data.assertWhole(node);
            QueueData.assertWhole(node);
            assertThat(streamsGroups(node)).containsExactly("clicks");
            assertThat(Scripts.run(SCRIPT, node, folder))
                    .contains("tieredEnd", "delivery_count")
                    .isEqualTo(printed);
            tier.assertWhole(node);
            PinData.assertWhole(node);
            connector.assertWhole(node);
            streams.assertWhole(node);
            node.closeAndForget();
        }
    }

    private static List<String> streamsGroups(OttlaProcess node) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            return JavaClients.get(admin.listGroups(ListGroupsOptions.forStreamsGroups())
                            .all())
                    .stream()
                    .map(GroupListing::groupId)
                    .toList();
        }
    }
}
