package io.ottla.multinode.release;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Requirement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Runs a user's scripts and commands against a node, with the launcher of the version that the node runs. */
final class Scripts {
    private Scripts() {}

    /** What a script in {@code clients/} prints. It may write files to the folder. */
    static String run(String script, OttlaProcess node, Path folder) {
        Requirement.program("curl");
        return ClientProcess.command(
                        Build.clientScripts().resolve(script).toString(),
                        launcher(node),
                        node.bootstrap(),
                        url(node),
                        folder.toString())
                .environment(node.settings().version().environment())
                .within(Duration.ofMinutes(3))
                .output();
    }

    /** What an {@code ottla} command prints that calls the node's HTTP port. */
    static String overHttp(OttlaProcess node, String... words) {
        return ClientProcess.command(
                        Stream.of(Stream.of(launcher(node)), Stream.of(words), Stream.of("--url", url(node)))
                                .flatMap(part -> part)
                                .toArray(String[]::new))
                .environment(node.settings().version().environment())
                .output();
    }

    private static String launcher(OttlaProcess node) {
        return node.settings().version().launcher().toString();
    }

    private static String url(OttlaProcess node) {
        return "http://" + node.addresses().http();
    }
}
