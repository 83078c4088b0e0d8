package io.ottla.server.cli.cluster;

import io.ottla.server.cli.output.Console;
import io.ottla.server.folders.StoppedNode;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ottla cluster recover}. */
@Command(
        name = "recover",
        description = "Make a stopped node the only voter, after most voters are lost or a backup was put back.")
final class ClusterRecoverCommand implements Callable<Integer> {
    private final Console console;

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "The data folder of the surviving voter.")
    private Path data;

    @Option(names = "--execute", description = "Change the journal. Without it the command only describes it.")
    private boolean execute;

    ClusterRecoverCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        console.out().println(StoppedNode.recoverQuorum(data, execute));
        console.err()
                .println(
                        execute
                                ? "This node is now the only voter. Run this command on no other node. Start this node first, and the others once it is ready."
                                : "Nothing was changed. Stop all nodes, then add --execute; changes that only the lost voters had are lost.");
        return 0;
    }
}
