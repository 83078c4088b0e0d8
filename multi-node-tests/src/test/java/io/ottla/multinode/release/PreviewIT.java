package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What one node of commit 7cf9837 wrote and answered, held against today's build. */
@Tag("system")
@Tag("part:release")
class PreviewIT {
    private static final Version RELEASE = Version.PREVIEW;
    private static final String SCRIPT = "preview.sh";
    private static final NodeSettings NODE = ReleaseData.enable(NodeSettings.named("preview"));

    static void write(Fixture fixture, Fixture ofScript) {
        try (OttlaProcess node = fixture.startRelease(fixture.node(NODE))) {
            fixture.remember("data", ReleaseData.write(node, 1));
            fixture.packBothEndings(node);
        }
        try (OttlaProcess node = ofScript.startRelease(NODE)) {
            ofScript.keepPrinted(Scripts.run(SCRIPT, node, ofScript.folder()));
            node.closeAndForget();
        }
    }

    @ParameterizedTest
    @MethodSource("io.ottla.multinode.release.Fixture#endings")
    void itsDataFolderOpensWhole(String ending, @TempDir Path folder) {
        Fixture fixture = Fixture.unpack(RELEASE, ending, folder);
        if (ending.equals(Fixture.KILLED)) {
            Migration.killAtEachStep(fixture, fixture.node(NODE), "table-0");
        }
        try (OttlaProcess node = OttlaProcess.start(fixture.node(NODE))) {
            Migration.assertDone(node);
            fixture.recall("data", ReleaseData.class).assertWhole(node);
            node.closeAndForget();
        }
    }

    @Test
    void aScriptOfCommandsAndHttpCallsPrintsTheSame(@TempDir Path folder) {
        try (OttlaProcess node = OttlaProcess.start(NODE)) {
            assertThat(Scripts.run(SCRIPT, node, folder)).contains("alice").isEqualTo(Fixture.printed(RELEASE));
            node.closeAndForget();
        }
    }
}
