package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What one node of the first release wrote and answered, held against today's build. */
@Tag("system")
@Tag("part:release")
class FirstReleaseIT {
    private static final NodeSettings NODE = NodeSettings.named("first-release")
            .with("log.initial.task.delay.ms", "0")
            .with("log.cleaner.backoff.ms", "200");

    /** The long form also opens a folder that was closed cleanly. */
    static List<Boolean> killed() {
        return Form.of(List.of(true), List.of(true, false));
    }

    @ParameterizedTest
    @MethodSource("killed")
    void itsDataFolderOpensWhole(boolean killed) {
        try (OttlaProcess node = OttlaProcess.start(NODE.running(Version.FIRST_RELEASE))) {
            ReleaseData data = ReleaseData.write(node, 1);
            if (killed) {
                node.kill9();
            } else {
                node.terminate();
            }
            node.switchTo(Version.TODAY);
            node.restart();

            data.assertWhole(node);
            node.closeAndForget();
        }
    }

    @Test
    void aScriptOfCommandsAndHttpCallsPrintsTheSame(@TempDir Path before, @TempDir Path now) {
        assertThat(script(Version.TODAY, now)).contains("alice").isEqualTo(script(Version.FIRST_RELEASE, before));
    }

    private static String script(Version version, Path folder) {
        try (OttlaProcess node = OttlaProcess.start(NODE.running(version))) {
            String printed = Scripts.run("first-release.sh", node, folder);
            node.closeAndForget();
            return printed;
        }
    }
}
