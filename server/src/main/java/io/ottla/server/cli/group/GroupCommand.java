package io.ottla.server.cli.group;

import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.output.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code group} commands. */
@Command(
        name = "group",
        description =
                "List, describe, delete and reset consumer groups, share groups and streams groups; redrive dead letters.")
public final class GroupCommand extends CommandGroup {
    public static CommandLine tree(Console console) {
        return new CommandLine(new GroupCommand())
                .addSubcommand(new GroupListCommand(console))
                .addSubcommand(new GroupDescribeCommand(console))
                .addSubcommand(new GroupDeleteCommand(console))
                .addSubcommand(new GroupDeleteOffsetsCommand(console))
                .addSubcommand(new GroupRedriveCommand(console))
                .addSubcommand(new GroupResetCommand(console))
                .addSubcommand(new GroupUndoCommand(console));
    }
}
