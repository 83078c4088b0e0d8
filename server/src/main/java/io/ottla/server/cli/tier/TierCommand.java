package io.ottla.server.cli.tier;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Words;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.status.TierStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code tier} commands. They call the HTTP port of any node. */
@Command(
        name = "tier",
        description = "Show, check, repair and restore what tiered topics and the backup keep in the store.")
public final class TierCommand extends CommandGroup {
    private static final String EXECUTE = "Do it. Without this, only the plan is shown.";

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
        if (common.topic != null && status.partitions().isEmpty() && status.backup() == null) {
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
            @Option(
                            names = "--records",
                            description = "Also read every record, and compare the backup's with the cluster's.")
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
            @Option(
                            names = "--all-offsets",
                            description = "Also restore the offsets of Streams applications whose changelogs are lost.")
                    boolean allOffsets,
            @Option(
                            names = "--accept-loss",
                            description = "Go on although records or schemas that the store once had cannot come back.")
                    boolean acceptLoss,
            @Option(names = "--execute", description = EXECUTE) boolean execute) {
        if (inPlace && (from != null || takeOver || allOffsets)) {
            throw new UsageError("--in-place goes with neither --from nor --take-over, nor with --all-offsets");
        }
        boolean lists = from == null && !inPlace;
        if (lists && (execute || takeOver || common.topic != null)) {
            throw new UsageError(
                    "name the lost cluster with --from CLUSTER_ID; '" + Launcher.name() + " tier restore' lists them");
        }
        String path = "/tier/restores?in_place=" + inPlace + "&take_over=" + takeOver + "&all_offsets=" + allOffsets
                + "&accept_loss=" + acceptLoss + "&execute=" + execute;
        int exitCode = follow(common, path + TierApi.parameter("from", from), "The store has nothing to restore.");
        return ended(exitCode, execute || lists, "restore");
    }

    @Command(name = "take-over", description = "Own the objects of restored topics, and delete them as they expire.")
    int takeOver(
            @Mixin Common common,
            @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "CLUSTER_ID",
                            description = "The lost cluster, which must be gone for good.")
                    String from,
            @Option(names = "--stopped", description = "Go on although that cluster has saved its state lately.")
                    boolean stopped,
            @Option(names = "--execute", description = EXECUTE) boolean execute) {
        String path = "/tier/take-overs?execute=" + execute + "&stopped=" + stopped + TierApi.parameter("from", from);
        return ended(follow(common, path, "The store has nothing to take over."), execute, "take over");
    }

    /** The options of {@code tier repair}. */
    static final class Repair {
        @Option(
                names = "--from",
                paramLabel = "CLUSTER_ID",
                description = "Repair a lost cluster's folders, before their restore.")
        private @Nullable String from;

        @Option(
                names = "--folder",
                paramLabel = "CLUSTER_ID/TOPIC_ID",
                description = "A folder of --topic that no manifest names.")
        private @Nullable String folder;

        @Option(names = "--records", description = "Also read every record, and count damaged ones as lost.")
        private boolean records;

        @Option(names = "--accept-loss", description = "Give up the offsets whose objects are lost.")
        private boolean acceptLoss;

        @Option(
                names = "--last-round",
                description = "With --from: also take the newest objects, whose upload may be unfinished.")
        private boolean lastRound;

        @Option(names = "--execute", description = EXECUTE)
        private boolean execute;
    }

    @Command(name = "repair", description = "Make lost or damaged manifests anew from the objects in the store.")
    int repair(@Mixin Common common, @Mixin Repair repair) {
        if (repair.lastRound && repair.from == null) {
            throw new UsageError("--last-round needs --from: this cluster knows which rounds it has committed");
        }
        if (repair.folder != null && common.topic == null) {
            throw new UsageError("--folder needs --topic");
        }
        String path = "/tier/repairs?execute=" + repair.execute + "&records=" + repair.records + "&accept_loss="
                + repair.acceptLoss + "&last_round=" + repair.lastRound + TierApi.parameter("from", repair.from)
                + TierApi.parameter("folder", repair.folder);
        return ended(follow(common, path, "No topic is tiered."), repair.execute, "repair");
    }

    @Command(
            name = "flush",
            description = "Copy all records to the store now, and save offsets, schemas, quotas and ACLs.")
    int flush(@Mixin Common common) {
        return follow(common, "/tier/flushes?execute=true", "No topic is tiered.");
    }

    @Command(
            name = "undelete",
            description = "Bring a deleted topic back from the backup. Without --topic, list those that it keeps.")
    int undelete(
            @Mixin Common common,
            @Option(names = "--as", paramLabel = "NAME", description = "Its new name (default: its own).") @Nullable
                    String as,
            @Option(names = "--copy", paramLabel = "ID", description = "One of several copies (default: the newest).")
                    @Nullable
                    String copy,
            @Option(
                            names = "--accept-loss",
                            description =
                                    "Go on although the store lacks some of its partitions, or a group with members gets no offsets.")
                    boolean acceptLoss,
            @Option(names = "--execute", description = EXECUTE) boolean execute) {
        if (common.topic == null && (execute || as != null)) {
            throw new UsageError("name the deleted topic with --topic");
        }
        String path = "/tier/undeletions?execute=" + execute + "&accept_loss=" + acceptLoss
                + TierApi.parameter("as", as) + TierApi.parameter("copy", copy);
        return ended(
                follow(common, path, "The backup keeps no deleted topic."),
                execute || common.topic == null,
                "bring it back");
    }

    @Command(
            name = "erase",
            description = "Delete now what the backup keeps of a deleted topic, and a topic's replaced copies.")
    int erase(
            @Mixin Common common,
            @Option(names = "--copy", paramLabel = "ID", description = "Only this copy.") @Nullable String copy,
            @Option(names = "--execute", description = EXECUTE) boolean execute) {
        if (common.topic == null) {
            throw new UsageError("name the deleted topic with --topic");
        }
        return ended(
                follow(common, "/tier/erasures?execute=" + execute + TierApi.parameter("copy", copy), ""),
                execute,
                "erase");
    }

    private int ended(int exitCode, boolean executed, String verb) {
        if (!executed && exitCode == 0) {
            console.err().println("Nothing was changed. Add --execute to " + verb + ".");
        }
        return exitCode;
    }

    private int follow(Common common, String path, String ifEmpty) {
        if (path.contains("execute=true")) {
            common.http.name().announce(console);
        }
        JobReport report = common.api().run(path + TierApi.parameter("topic", common.topic), part -> {
            if (!common.output.isJson()) {
                part.lines().forEach(line -> console.out().println(TierTables.line(line)));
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
