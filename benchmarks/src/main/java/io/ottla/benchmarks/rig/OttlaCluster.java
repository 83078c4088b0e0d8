package io.ottla.benchmarks.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Ottla as users start it: one node by {@code ottla dev}, several by {@code ottla start --join}. */
final class OttlaCluster extends Cluster {
    private final Path launcher;

    OttlaCluster(String product, Place place, int size, Path launcher) {
        super(product, place, size);
        this.launcher = launcher;
    }

    /** Has the launcher make its class archive. */
    @Override
    void prepareNodes() throws IOException {
        Child.complete(log(1), "env", "OTTLA_ARCHIVE=now", launcher.toString(), "--version");
    }

    /** The launcher replaces itself with the JVM, so the pid is the node's. */
    @Override
    Child launch(int node) throws IOException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(
                size() == 1
                        ? List.of("dev")
                        : List.of(
                                "start",
                                "--node-id",
                                String.valueOf(node),
                                "--akka",
                                internalAddress(node),
                                "--join",
                                each(this::internalAddress)));
        command.addAll(List.of(
                "--data",
                folder(node).resolve("data").toString(),
                "--kafka",
                address(node),
                "--http",
                http(node).getAuthority()));
        if (hasRacks()) {
            command.addAll(List.of("--rack", "rack-" + node));
        }
        settings().forEach(setting -> command.addAll(List.of("--set", setting)));
        return Child.start(log(node), variables(), command);
    }
}
