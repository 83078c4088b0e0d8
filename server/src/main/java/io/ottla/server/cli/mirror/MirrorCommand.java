package io.ottla.server.cli.mirror;

import io.ottla.server.cli.command.CommandGroup;
import picocli.CommandLine.Command;

/** {@code ottla mirror}. */
@Command(name = "mirror", description = "Copy topics and group offsets between clusters.")
public final class MirrorCommand extends CommandGroup {}
