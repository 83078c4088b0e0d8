package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the commands of the tour in docs/mirror.md, and compares their output with the page. */
@Tag("system")
@Tag("part:mirror")
class LinkTourIT {
    private static final Pattern STEP = Pattern.compile("(?m)^\\$ (.*)\\n((?:[^$`\\n].*\\n)*)");

    @RegisterExtension
    static final NodeExtension EAST = NodeExtension.with(settings -> settings.renamed("tour-east"));

    @RegisterExtension
    static final NodeExtension WEST = NodeExtension.with(settings -> settings.renamed("tour-west"));

    @Test
    void failsOverAndComesBack() throws IOException {
        var steps = STEP.matcher(Files.readString(Build.compatibilityPage().resolveSibling("mirror.md")))
                .results()
                .toList();
        assertThat(steps).hasSizeGreaterThan(10);
        for (var step : steps) {
            String command = step.group(1);
            if (command.contains(" status ") || command.contains(" tail ")) {
                Awaitility.await(command).untilAsserted(() -> check(command, step.group(2)));
            } else {
                check(command, step.group(2));
            }
        }
    }

    private static void check(String command, String expected) {
        assertThat(command)
                .as("a command must name one of the test's clusters")
                .containsPattern("--(url|bootstrap) \\$(EAST|WEST)");
        String output = ClientProcess.command("sh", "-c", command.replace("./ottla", "\"$LAUNCHER\""))
                .environment("LAUNCHER", Build.launcher().toString())
                .environment("OTTLA_BUILD", "off")
                .environment("EAST", EAST.bootstrap())
                .environment("WEST", WEST.bootstrap())
                .environment("EAST_URL", EAST.httpUrl())
                .environment("WEST_URL", WEST.httpUrl())
                .output();
        if (!expected.isEmpty()) {
            assertThat(output).as(command).isEqualToNormalizingWhitespace(expected);
        }
    }
}
