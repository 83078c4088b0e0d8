package io.ottla.server.cli.tier;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Words;
import io.ottla.tiernode.JobReport;
import io.ottla.tiernode.TierStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code tier} commands. They call the HTTP port of any node. */
@Command(name = "tier", description = "Show, check and restore what tiered topics keep in the store.")
public final class TierCommand extends CommandGroup {
    private final Console console;

    public TierCommand(Console console) {
        this.console = console;
    }

    /** The options of every {@code tier} command. */
    static final class Common {
        @Mixin
        private ConnectOptions http;

        @Mixin
        private OutputOptions output;

        @Option(names = "--topic", paramLabel = "TOPIC", description = "Only this topic.")
        private @Nullable String topic;

        TierApi api() {
            return new TierApi(http.service(TierApi.NAME));
        }
    }

    @Command(name = "status", description = "Show what is in the store and on the disks, and what lags.")
    void status(@Mixin Common common) {
        TierStatus status = common.api().status(common.topic);
        if (common.topic != null && status.partitions().isEmpty()) {
            throw new CommandFailure(
                    "topic '" + common.topic + "' is not tiered: set remote.storage.enable=true on it");
        }
        common.output.print(console.out(), status, out -> TierTables.status(out, status));
    }

    @Command(
            name = "check",
            description = "Compare the metadata with the objects in the store. Exits with 1 on a fault.")
    int check(
            @Mixin Common common,
            @Option(names = "--records", description = "Also read every record, and verify its checksum.")
                    boolean records) {
        return follow(common, "/tier/checks?records=" + records, "No topic is tiered.");
    }

    @Command(name = "restore", description = "Bring topics, offsets, schemas, quotas and ACLs back from the store.")
    int restore(
            @Mixin Common common,
            @Option(
                            names = "--from",
                            paramLabel = "CLUSTER_ID",
                            description = "The lost cluster (default: list the store's clusters).")
                    @Nullable
                    String from,
            @Option(
                            names = "--in-place",
                            description = "Adopt what the store has of this cluster and its metadata has lost.")
                    boolean inPlace,
            @Option(
                            names = "--take-over",
                            description = "Own the lost cluster's objects, and delete them as they expire.")
                    boolean takeOver,
            @Option(names = "--execute", description = "Do it. Without this, only the plan is shown.")
                    boolean execute) {
        if (inPlace && (from != null || takeOver)) {
            throw new UsageError("--in-place goes with neither --from nor --take-over");
        }
        boolean lists = from == null && !inPlace;
        if (lists && (execute || takeOver || common.topic != null)) {
            throw new UsageError(
                    "name the lost cluster with --from CLUSTER_ID; '" + Launcher.name() + " tier restore' lists them");
        }
        String path = "/tier/restores?in_place=" + inPlace + "&take_over=" + takeOver + "&execute=" + execute;
        int exitCode = follow(common, path + TierApi.parameter("from", from), "The store has nothing to restore.");
        if (!execute && !lists && exitCode == 0) {
            console.out().flush();
            console.err().println("Nothing was changed. Add --execute to restore.");
        }
        return exitCode;
    }

    private int follow(Common common, String path, String ifEmpty) {
        JobReport report = common.api().run(path + TierApi.parameter("topic", common.topic), part -> {
            if (!common.output.isJson()) {
                part.lines().forEach(line -> console.out().println(TierTables.line(line)));
                console.out().flush();
            }
            if (console.errIsTerminal() && part.lines().isEmpty() && part.partitions() > 0 && !part.finished()) {
                console.err().print(Words.count(part.partitions(), "partition") + "\r");
            }
        });
        common.output.print(console.out(), report, out -> {
            if (report.lines().isEmpty()) {
                out.println(ifEmpty);
            }
        });
        return report.failed() ? 1 : 0;
    }
}
