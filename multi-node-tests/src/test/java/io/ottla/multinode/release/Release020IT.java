package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What one node of 0.2.0 wrote and answered, held against today's build. */
@Tag("system")
@Tag("part:release")
class Release020IT {
    private static final Version RELEASE = Version.V0_2_0;
    private static final String SCRIPT = "release-0.2.0.sh";

    static void write(Fixture fixture) throws IOException {
        try (OttlaProcess node = fixture.startRelease(settings(fixture))) {
            fixture.remember("data", ReleaseData.write(node, 1));
            fixture.remember("tier", TierData.write(node, 1));
            PinData.write(node);
            ConnectorData.write(node, fixture);
            StreamsData.write(node, fixture);
            fixture.keepPrinted(Scripts.run(SCRIPT, node, fixture.folder()));
            QueueData.write(node, 1);
            fixture.packBothEndings(node);
        }
    }

    @ParameterizedTest
    @MethodSource("io.ottla.multinode.release.Fixture#endings")
    void itsDataOpensWholeAndItsScriptPrintsTheSame(String ending, @TempDir Path folder) throws IOException {
        Fixture fixture = Fixture.unpack(RELEASE, ending, folder);
        TierData tier = fixture.recall("tier", TierData.class);
        tier.assertRestored(settings(fixture).withData(folder.resolve("restored")));
        ConnectorData connector = ConnectorData.install(fixture);
        if (ending.equals(Fixture.KILLED)) {
            Migration.killAtEachStep(fixture, settings(fixture), "table-0");
        }

        try (OttlaProcess node = OttlaProcess.start(settings(fixture))) {
            Migration.assertDone(node);
            fixture.recall("data", ReleaseData.class).assertWhole(node);
            QueueData.assertWhole(node);
            assertThat(StreamsData.streamsGroups(node)).containsExactly("clicks");
            // The upgrade notes have the one change: a repeated verdict gets 200. A job also has a further field.
            assertThat(Scripts.run(SCRIPT, node, folder))
                    .contains("tieredEnd", "delivery_count")
                    .isEqualTo(Fixture.printed(RELEASE)
                            .replace("\n409\n", "\n200\n")
                            .replace("\"key\",\"lease_ms\"", "\"key\",\"lease_ends_at\",\"lease_ms\""));
            tier.assertWhole(node);
            PinData.assertWhole(node);
            connector.assertWhole(node);
            new StreamsData(fixture).assertWhole(node);
            node.closeAndForget();
        }
    }

    private static NodeSettings settings(Fixture fixture) {
        NodeSettings node = fixture.node(ReleaseData.enable(NodeSettings.named("release-0.2.0")));
        return TierData.enable(
                StreamsData.enable(ConnectorData.enable(QueueData.enable(node))), TierData.storeOf(fixture));
    }
}
