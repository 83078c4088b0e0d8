package io.ottla.server.cli.partition;

import io.ottla.server.cli.command.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the {@code log} commands. */
@Command(name = "log", description = "Inspect and salvage log files without a running broker.")
public final class LogCommand extends CommandGroup {}
