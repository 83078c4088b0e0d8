package io.ottla.server.cli.command;

import io.ottla.limits.level.Release;
import picocli.CommandLine.IVersionProvider;

/** The product's version, as the build wrote it into the jar. */
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"Ottla " + Release.VERSION + " (Java " + Runtime.version() + ")"};
    }
}
