package io.ottla.server.cli.command;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only holds subcommands, such as {@code topic}. */
public abstract class CommandGroup implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public final void run() {
        String words = String.join("|", spec.subcommands().keySet());
        throw new ParameterException(
                spec.commandLine(), "a subcommand is missing: " + spec.qualifiedName() + " " + words);
    }
}
