package io.ottla.server.cli.apply;

import io.ottla.server.cli.apply.cluster.Remarks;
import io.ottla.server.cli.apply.cluster.Target;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.server.cli.output.Console;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code export} and {@code apply} share. */
final class Selection {
    @Mixin
    ClusterOptions cluster;

    @Mixin
    private RegistryAddress address;

    @Option(
            names = "--kind",
            split = ",",
            paramLabel = "KIND",
            description =
                    "Only these sections: settings, users, acls, quotas, subjects, topics, groups, links, connectors.")
    private List<Kind> kinds = List.of();

    Set<Kind> kinds() {
        return kinds.isEmpty() ? EnumSet.allOf(Kind.class) : EnumSet.copyOf(kinds);
    }

    Target target(Admin admin) {
        return new Target(cluster, address, admin);
    }

    /** An empty prefix is refused, because it is what a shell makes of a missing variable. */
    static Scope scope(String option, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (prefix.isBlank() || (prefix.contains("*") && !prefix.equals("*"))) {
                throw new UsageError(
                        option + " takes a prefix without a star, or '*' for everything, not '" + prefix + "'");
            }
        }
        return prefixes.contains("*") ? Scope.ALL : new Scope(prefixes);
    }

    /** Prints the warnings, and what could not be listed. */
    static void report(Console console, Remarks remarks) {
        console.err()
                .print(Run.lines(remarks.warnings().stream()
                        .map(line -> "warning: " + line)
                        .toList()));
        console.err()
                .print(Run.lines(remarks.unseen().stream()
                        .map(line -> "not listed: " + line)
                        .toList()));
        remarks.warnings().clear();
    }
}
