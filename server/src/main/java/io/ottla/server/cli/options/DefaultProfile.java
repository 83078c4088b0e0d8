package io.ottla.server.cli.options;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import java.util.Optional;
import picocli.CommandLine.ParseResult;

/** The rule for the profile of {@code profile use}: it serves only commands that name no address, so two clusters are never mixed. */
final class DefaultProfile {
    private DefaultProfile() {}

    /** The default profile, unless the command names its cluster. Refuses a command that names only half of it. */
    static Optional<String> of(ParseResult typed) {
        boolean needsBrokers = typed.commandSpec().findOption("--bootstrap") != null;
        if (typed.hasMatchedOption(needsBrokers ? "--bootstrap" : "--url")) {
            return Optional.empty();
        }
        Profiles profiles = Profiles.ofUser();
        Optional<String> chosen = profiles.chosen();
        chosen.ifPresent(name -> {
            if (typed.hasMatchedOption("--url")) {
                throw new UsageError("--url may belong to another cluster than the default profile '" + name
                        + "'; add --profile " + name + ", or name the brokers with --bootstrap");
            }
            if (!profiles.names().contains(name)) {
                throw new CommandFailure(
                        "the default profile '" + name + "' does not exist; choose another with '" + Launcher.name()
                                + " profile use NAME', or none with '" + Launcher.name() + " profile use --none'");
            }
        });
        return chosen;
    }
}
