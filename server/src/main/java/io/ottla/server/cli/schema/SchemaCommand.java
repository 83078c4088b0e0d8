package io.ottla.server.cli.schema;

import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.records.ValidateCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code schema} commands. */
@Command(name = "schema", description = "List, show, register, check and delete schemas.")
public final class SchemaCommand extends CommandGroup {
    public static CommandLine tree(Console console) {
        return new CommandLine(new SchemaCommand())
                .addSubcommand(new SchemaListCommand(console))
                .addSubcommand(new SchemaShowCommand(console))
                .addSubcommand(new SchemaRegisterCommand(console))
                .addSubcommand(new SchemaCheckCommand(console))
                .addSubcommand(new ValidateCommand(console))
                .addSubcommand(new SchemaCompatibilityCommand(console))
                .addSubcommand(new SchemaDeleteCommand(console));
    }
}
