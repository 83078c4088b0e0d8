package io.ottla.server.cli.group;

import io.ottla.admin.Times;
import io.ottla.admin.group.LetterChoice;
import io.ottla.admin.group.Redrive;
import io.ottla.clients.ClusterClients;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla group redrive GROUP}: shows which dead letters it would give back or dismiss, and does it with {@code --execute}. */
@Command(
        name = "redrive",
        description =
                "Give a queue's dead letters back to that queue, or dismiss them. This is a dry run without --execute.")
final class GroupRedriveCommand implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "GROUP", description = "The share group.")
    private String group;

    @Option(
            names = "--job",
            paramLabel = "T[:p[:o]]",
            description = "Only the letters of this topic, partition or offset. May be repeated.")
    private Set<String> jobs = Set.of();

    @Option(names = "--key", paramLabel = "TEXT", description = "Only jobs with this key.")
    private @Nullable String key;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Only letters whose reason contains this text.")
    private @Nullable String reason;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Only letters from this time on, such as 2h or 2026-03-02T08:00.")
    private @Nullable String from;

    @Option(names = "--until", paramLabel = "TIME", description = "Only letters up to this time.")
    private @Nullable String until;

    @Option(
            names = "--dismiss",
            description = "Mark the letters as handled, and deliver nothing. They stay in their topic.")
    private boolean dismiss;

    @Option(names = "--execute", description = "Redrive or dismiss the letters.")
    private boolean execute;

    GroupRedriveCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Times times = new Times(Clock.systemUTC(), console.err()::println);
        var choice = new LetterChoice(
                jobs,
                Optional.ofNullable(key),
                Optional.ofNullable(reason),
                Optional.ofNullable(from).map(text -> times.parse("--from", text)),
                Optional.ofNullable(until).map(text -> times.parse("--until", text)));
        try (Admin admin = cluster.admin();
                ClusterClients clients = cluster.clients()) {
            if (!Groups.existing(cluster, admin, group).isShared()) {
                throw new CommandFailure("group '" + group + "' is not a share group, so it has no dead letters");
            }
            cluster.name().announce(console);
            Redrive.Report report = Redrive.run(
                    clients,
                    "ottla-cli",
                    admin,
                    new Redrive.Order(group, choice, dismiss, execute, PATIENCE, Optional.empty()));
            output.print(console.out(), report, out -> print(out, report));
            report.warnings().forEach(console.err()::println);
            if (!execute && report.done() > 0) {
                console.err()
                        .println("Nothing was changed; add --execute to " + (dismiss ? "dismiss" : "redrive")
                                + " them.");
            }
            return execute && !report.warnings().isEmpty() ? 1 : 0;
        }
    }

    private void print(PrintStream out, Redrive.Report report) {
        if (report.chosen() > 0) {
            Table table = new Table("JOB", "FAILED", "KEY", "REASON");
            report.letters()
                    .forEach(one -> table.row(
                            one.job(),
                            Instant.ofEpochMilli(one.timestamp()),
                            Words.orDash(one.key()),
                            Words.oneLine(one.reason())));
            table.print(out);
        }
        if (report.chosen() > report.letters().size()) {
            out.println("and " + (report.chosen() - report.letters().size()) + " more");
        }
        String verb = execute ? (dismiss ? "Dismissed " : "Redrove ") : (dismiss ? "Would dismiss " : "Would redrive ");
        out.println(
                report.open() == 0 && report.warnings().isEmpty()
                        ? "The group has no open dead letters."
                        : verb + report.done() + " of " + Words.count(report.open(), "open dead letter") + ".");
    }
}
