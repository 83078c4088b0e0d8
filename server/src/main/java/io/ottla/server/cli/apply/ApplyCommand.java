package io.ottla.server.cli.apply;

import io.ottla.admin.Visibility;
import io.ottla.server.cli.apply.files.ClusterFiles;
import io.ottla.server.cli.apply.files.Mistake;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterName;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla apply FILE|DIR...}. */
@Command(name = "apply", description = "Compare YAML files with the cluster, and print or execute the plan.")
public final class ApplyCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private Selection selection;

    @Mixin
    private Confirmation confirmation;

    @Parameters(arity = "1..*", paramLabel = "FILE|DIR", description = "The files, or folders with .yaml files.")
    private List<Path> paths;

    @Option(names = "--execute", description = "Carry the plan out.")
    private boolean execute;

    @Option(names = "--check", description = "Exit with 1 if anything differs, or could not be compared.")
    private boolean check;

    @Option(
            names = "--prune",
            paramLabel = "PREFIX",
            description =
                    "Delete what has this prefix and is not in the files; '*' covers everything. May be repeated.")
    private List<String> prefixes = List.of();

    public ApplyCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (execute && check) {
            throw new UsageError("use either --execute or --check");
        }
        Scope prune = Selection.scope("--prune", prefixes);
        List<Item> files;
        try {
            files = ClusterFiles.read(paths, selection.kinds(), System.getenv());
        } catch (Mistake mistake) {
            console.err()
                    .println(Run.lines(
                                    String.valueOf(mistake.getMessage()).lines().toList()) + "nothing was changed");
            return ExitCode.USAGE;
        }
        try (Admin admin = selection.cluster.admin()) {
            ClusterName name = selection.cluster.name();
            console.out().println(name.sentence());
            Run run = new Run(selection.target(admin), files, selection.kinds(), prune);
            if (!check) {
                run.check();
            }
            PlanText.print(console.out(), run.plan(), run.remarks().losses());
            Selection.report(console, run.remarks());
            run.requireNoRefusal(execute, "nothing was changed");
            console.err()
                    .print(Run.lines(run.remarks().denials().stream()
                            .map(line -> "not checked: " + line)
                            .toList()));
            PlanText.printRenewals(console.out(), run.plan());
            if (run.plan().uncompared() > 0) {
                console.out()
                        .println("Not compared, because the cluster does not tell them: "
                                + Words.count(run.plan().uncompared(), "secret") + ".");
            }
            return conclude(run, name, prune.isEmpty() || Visibility.ofCluster(admin));
        }
    }

    /** A caller who may not read the ACLs cannot know whether one of them hides a single name. */
    private int conclude(Run run, ClusterName name, boolean certain) {
        boolean complete = run.remarks().unseen().isEmpty();
        Set<String> lasting = run.remarks().lasting();
        console.out()
                .print(Run.lines(lasting.stream()
                        .map(line -> "No plan changes this: " + line)
                        .toList()));
        if (execute && run.plan().changes().isEmpty() && !run.plan().renewals().isEmpty()) {
            run.execute();
            console.out().println("The secrets were set.");
        }
        if (run.plan().changes().isEmpty() && !lasting.isEmpty()) {
            return check ? ExitCode.SOFTWARE : ExitCode.OK;
        }
        if (run.plan().changes().isEmpty()) {
            console.out()
                    .println(
                            !complete
                                    ? "The comparison is incomplete, and has found no difference. --kind narrows it."
                                    : certain ? "Nothing differs." : "No difference in what you may see.");
            return check && !complete ? ExitCode.SOFTWARE : ExitCode.OK;
        }
        int losses = run.remarks().losses().size();
        console.out()
                .println("Plan: " + PlanText.counts(run.plan()) + "."
                        + (execute || check ? "" : " To carry it out, add --execute" + (losses > 0 ? " --yes." : ".")));
        if (!execute) {
            return check ? ExitCode.SOFTWARE : ExitCode.OK;
        }
        if (losses > 0) {
            confirmation.require(
                    console,
                    name,
                    "The plan has " + Words.count(losses, "change") + " with a loss, marked with '!'.",
                    "apply");
        }
        run.remarks().unseen().clear();
        run.execute();
        Selection.report(console, run.remarks());
        console.out().println("The plan was carried out.");
        return ExitCode.OK;
    }
}
