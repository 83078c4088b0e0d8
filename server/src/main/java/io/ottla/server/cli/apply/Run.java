package io.ottla.server.cli.apply;

import io.ottla.server.cli.apply.cluster.Cluster;
import io.ottla.server.cli.apply.cluster.Remarks;
import io.ottla.server.cli.apply.cluster.Target;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Plan;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.Words;
import io.ottla.server.lifecycle.Awaits;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One comparison of files with a cluster, and what follows from it. A refusal is a {@link CommandFailure} with a line for each cause. Blocks. */
final class Run {
    private static final Duration SETTLES_WITHIN = Duration.ofSeconds(15);
    private static final long PAUSE_MS = 200;
    private static final int SHOWN_LINES = 50;

    private final Cluster cluster;
    private final Supplier<List<Change>> comparison;
    private final Plan plan;

    /** Reads the cluster, and compares. */
    Run(Target target, List<Item> files, Set<Kind> kinds, Scope prune) {
        this.cluster = new Cluster(target);
        this.plan = cluster.plan(files, kinds, prune);
        this.comparison =
                () -> keepingLogin(new Cluster(target).plan(files, kinds, prune).changes());
        // What could not be read would look as if it were missing.
        requireNoRefusal(true, "nothing was changed");
    }

    Plan plan() {
        return plan;
    }

    Remarks remarks() {
        return cluster.remarks();
    }

    /** Has the cluster check each change, and finds the losses. */
    void check() {
        plan.steps().forEach(step -> cluster.change(step, true));
    }

    void requireNoRefusal(boolean orDenial, String outcome) {
        List<String> causes = Stream.concat(
                        remarks().refusals().stream(), orDenial ? remarks().denials().stream() : Stream.empty())
                .toList();
        if (!causes.isEmpty()) {
            throw new CommandFailure(lines(causes) + outcome);
        }
    }

    /** The first of these lines, each with its line end. */
    static String lines(Collection<String> all) {
        return all.stream()
                        .limit(SHOWN_LINES)
                        .map(line -> Words.oneLine(line) + "\n")
                        .collect(Collectors.joining())
                + (all.size() > SHOWN_LINES ? "and " + (all.size() - SHOWN_LINES) + " more\n" : "");
    }

    /**
     * Carries the plan out. It returns when the cluster shows the result, which a broker may learn after the acknowledgement.
     * The caller's own password changes after that, because no further request could log in.
     */
    void execute() {
        plan.steps().forEach(step -> carryOut(keepingLogin(step)));
        if (!plan.changes().isEmpty()) {
            awaitResult();
        }
        carryOut(plan.changes().stream().filter(cluster::endsLogin).toList());
    }

    private List<Change> keepingLogin(List<Change> changes) {
        return changes.stream().filter(change -> !cluster.endsLogin(change)).toList();
    }

    private void carryOut(List<Change> step) {
        if (!step.isEmpty()) {
            cluster.change(step, false);
            requireNoRefusal(true, "the plan was carried out in part; remove the cause, and run it again");
        }
    }

    private void awaitResult() {
        long deadline = System.nanoTime() + SETTLES_WITHIN.toNanos();
        for (List<Change> rest = comparison.get(); !rest.isEmpty(); rest = comparison.get()) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(
                        lines(rest.stream()
                                        .map(change -> change.key().title() + " still differs")
                                        .toList()) + "the plan was carried out; run it again to see the differences");
            }
            Awaits.pause(PAUSE_MS);
        }
    }
}
