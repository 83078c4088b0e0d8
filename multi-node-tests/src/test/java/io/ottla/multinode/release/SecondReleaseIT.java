package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What one node of the second release wrote and answered, held against today's build. */
@Tag("system")
@Tag("part:release")
class SecondReleaseIT {
    private static final String SCRIPT = "second-release.sh";

    /** The long form also opens a folder that was closed cleanly. */
    static List<Boolean> killed() {
        return Form.of(List.of(true), List.of(true, false));
    }

    @ParameterizedTest
    @MethodSource("killed")
    void itsDataOpensWholeAndItsScriptPrintsTheSame(boolean killed, @TempDir Path folder) throws IOException {
        NodeSettings old = NodeSettings.named("second-release").running(Version.SECOND_RELEASE);
        try (OttlaProcess source = OttlaProcess.start(old.renamed("second-release-source"));
                OttlaProcess node = OttlaProcess.start(SecurityData.enable(ReleaseData.enable(old))
                        .with("ottla.connect.offset.flush.interval.ms", "200"))) {
            ReleaseData data = ReleaseData.write(node, 1);
            SecurityData.write(node);
            LinkData link = LinkData.write(node, source.bootstrap());
            ConnectorData connector = ConnectorData.write(node, folder);
            StreamsData streams = StreamsData.write(node, folder);
            String printed = Scripts.run(SCRIPT, node, folder);
            if (killed) {
                node.kill9();
            } else {
                node.terminate();
            }
            node.switchTo(Version.TODAY);
            node.restart();

            data.assertWhole(node);
            connector.assertWhole(node);
            streams.assertWhole(node);
            assertThat(Scripts.run(SCRIPT, node, folder))
                    .contains("alice", "east", "FileStreamSource")
                    .isEqualTo(printed);
            link.assertWhole(node);
            SecurityData.assertWhole(node);
            node.closeAndForget();
            source.closeAndForget();
        }
    }
}
