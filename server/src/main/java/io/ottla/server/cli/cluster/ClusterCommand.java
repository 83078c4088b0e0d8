package io.ottla.server.cli.cluster;

import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.output.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code cluster} commands. */
@Command(name = "cluster", description = "Inspect a cluster, raise its format level and decommission brokers.")
public final class ClusterCommand extends CommandGroup {
    public static CommandLine tree(Console console) {
        return new CommandLine(new ClusterCommand())
                .addSubcommand(new ClusterDescribeCommand(console))
                .addSubcommand(new ClusterHealthCommand(console))
                .addSubcommand(new ClusterQuorumCommand(console))
                .addSubcommand(new ClusterRecoverCommand(console))
                .addSubcommand(new ClusterCertificatesCommand(console))
                .addSubcommand(new ClusterKeyCommand(console))
                .addSubcommand(new ClusterSecretCommand(console))
                .addSubcommand(new ClusterLevelCommand(console))
                .addSubcommand(new ClusterBalanceCommand(console))
                .addSubcommand(new ClusterDecommissionCommand(console));
    }
}
