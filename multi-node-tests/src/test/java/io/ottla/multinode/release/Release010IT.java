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

/** What one node of 0.1.0 wrote and answered, held against today's build. */
@Tag("system")
@Tag("part:release")
class Release010IT {
    private static final Version RELEASE = Version.V0_1_0;
    private static final String SCRIPT = "release-0.1.0.sh";
    private static final NodeSettings NODE =
            ConnectorData.enable(SecurityData.enable(ReleaseData.enable(NodeSettings.named("release-0.1.0"))));

    static void write(Fixture fixture) throws IOException {
        try (OttlaProcess source = LinkData.startFirstSource(fixture);
                OttlaProcess node = fixture.startRelease(fixture.node(NODE))) {
            fixture.remember("data", ReleaseData.write(node, 1));
            SecurityData.write(node);
            LinkData.write(node, source.bootstrap());
            ConnectorData.write(node, fixture);
            StreamsData.write(node, fixture);
            fixture.keepPrinted(Scripts.run(SCRIPT, node, fixture.folder()));
            source.terminate();
            fixture.packBothEndings(node);
            source.closeAndForget();
        }
    }

    @ParameterizedTest
    @MethodSource("io.ottla.multinode.release.Fixture#endings")
    void itsDataOpensWholeAndItsScriptPrintsTheSame(String ending, @TempDir Path folder) throws IOException {
        Fixture fixture = Fixture.unpack(RELEASE, ending, folder);
        ConnectorData connector = ConnectorData.install(fixture);
        if (ending.equals(Fixture.KILLED)) {
            Migration.killAtEachStep(fixture, fixture.node(NODE), "table-0");
        }

        try (OttlaProcess source = OttlaProcess.launch(LinkData.sourceOf(fixture));
                OttlaProcess node = OttlaProcess.start(fixture.node(NODE))) {
            Migration.assertDone(node);
            fixture.recall("data", ReleaseData.class).assertWhole(node);
            LinkData link = LinkData.follow(node, source);
            connector.assertWhole(node);
            new StreamsData(fixture).assertWhole(node);
            assertThat(Scripts.run(SCRIPT, node, folder))
                    .contains("alice", "east", "FileStreamSource")
                    .isEqualTo(Fixture.printed(RELEASE));
            link.assertWhole(node);
            source.closeAndForget();
            SecurityData.assertWhole(node);
            node.closeAndForget();
        }
    }
}
