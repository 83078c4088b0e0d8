package io.ottla.server.cli.topic;

import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.output.Console;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code topic} commands. */
@Command(name = "topic", description = "Create, list, describe, alter and delete topics.")
public final class TopicCommand extends CommandGroup {
    public static CommandLine tree(Console console) {
        return new CommandLine(new TopicCommand())
                .addSubcommand(new TopicCreateCommand(console))
                .addSubcommand(new TopicListCommand(console))
                .addSubcommand(new TopicDescribeCommand(console))
                .addSubcommand(new TopicAlterCommand(console))
                .addSubcommand(new TopicDeleteCommand(console))
                .addSubcommand(new TopicDeleteRecordsCommand(console));
    }
}
