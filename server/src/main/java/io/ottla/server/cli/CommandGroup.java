package io.ottla.server.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only holds subcommands, such as {@code topic}. */
abstract sealed class CommandGroup implements Runnable
        permits TopicCommand,
                GroupCommand,
                SchemaCommand,
                ClusterCommand,
                LogCommand,
                MirrorCommand,
                LinkCommand,
                StreamsCommand,
                ConnectCommand,
                UserCommand,
                AclCommand,
                PartitionCommand,
                SettingCommand,
                TransactionCommand,
                TierCommand,
                QuotaCommand {
    @Spec
    private CommandSpec spec;

    @Override
    public final void run() {
        String words = String.join("|", spec.subcommands().keySet());
        throw new ParameterException(
                spec.commandLine(), "a subcommand is missing: " + spec.qualifiedName() + " " + words);
    }
}
