package io.ottla.multinode.faults;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Wholeness;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.Workload;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Assumptions;

/** Runs a {@link Plan} on a new cluster, and prints each step. After each round the cluster is whole; no history shows an anomaly. */
final class FaultRun {
    private final Plan plan;
    private final Stage stage;
    private final List<String> story = new ArrayList<>();
    private int played;

    private FaultRun(Plan plan, Stage stage) {
        this.plan = plan;
        this.stage = stage;
    }

    static void run(Plan plan) {
        try (Stage stage = new Stage(plan.nodes())) {
            stage.start(plan);
            FaultRun run = new FaultRun(plan, stage);
            run.playAll();
            stage.forget();
            Assumptions.assumeTrue(run.played > 0, "this cluster can have none of the acts");
        }
    }

    private void playAll() {
        tell(plan.command());
        try {
            plan.chapters().forEach(this::play);
        } catch (RuntimeException | AssertionError failure) {
            tell("failed; the logs and thread dumps are in " + stage.keepEvidence() + ": " + failure);
            throw new AssertionError(
                    failure + "\n" + String.join("\n", story) + "\nrepeat with: " + plan.command(), failure);
        }
        tell("no anomaly in " + played + " rounds");
    }

    private void play(Plan.Chapter chapter) {
        List<String> topics = chapter.loads().stream()
                .map(load -> load + "-" + chapter.rounds().get(0).number())
                .toList();
        tell("start the loads " + topics);
        List<Load> loads = new ArrayList<>();
        try {
            chapter.loads().forEach(load -> loads.add(load.start(stage, topics.get(loads.size()))));
            try (Watch watch = new Watch(loads, stage.cluster().nodes())) {
                watch.awaitProgress();
                Wholeness.await(stage.cluster(), stage.nodes());
                chapter.rounds().forEach(round -> play(round, loads, topics.get(0), watch));
            }
            loads.forEach(Load::beforeFault);
            tell("check the histories of " + topics);
            loads.forEach(Load::finish);
        } finally {
            loads.forEach(Load::close);
        }
        int tiered = chapter.loads().indexOf(Loads.TIERED);
        if (plan.hasBackup()
                && chapter.equals(plan.chapters().get(plan.chapters().size() - 1))) {
            tell("lose the cluster, and restore it");
            tell("    the same are " + Restore.ofCluster(stage, chapter.loads()));
            if (tiered >= 0) {
                ((Workload) loads.get(tiered)).checkMirror(stage.cluster().bootstrap(), Optional.empty());
            }
            tell("    go on with " + topics);
            loads.forEach(Load::goOnAfterRestore);
            return;
        }
        if (tiered >= 0) {
            tell("restore " + topics.get(tiered) + " in a new cluster");
            Restore.ofTopic(stage, topics.get(tiered), (Workload) loads.get(tiered));
        }
        loads.forEach(Load::remove);
        try (Admin admin = JavaClients.admin(stage.cluster().bootstrap())) {
            List<String> used = JavaClients.get(admin.listTopics().names()).stream()
                    .filter(name -> topics.stream().anyMatch(name::contains))
                    .toList();
            JavaClients.get(admin.deleteTopics(used).all());
        }
    }

    private void play(Round round, List<Load> loads, String topic, Watch watch) {
        String title = "round " + round.number() + " (" + round + ", seed " + round.seed() + ")";
        List<String> lacking = round.strikes().stream()
                .flatMap(strike -> strike.act().needs().stream())
                .flatMap(need -> stage.whyLacking(need).stream())
                .toList();
        if (!lacking.isEmpty()) {
            tell(title + " is left out: " + String.join("; ", lacking));
            return;
        }
        story.clear();
        tell(title);
        loads.forEach(Load::beforeFault);
        int controller = stage.cluster().controllerWithOrWithoutVote();
        // Every victim shall lead something, also one that rests after a stall.
        stage.cluster()
                .electPreferredLeaders(
                        stage.cluster().seenBy(controller).partitions().keySet());
        watch.awaitProgress();
        watch.takeGaps();
        round.play(new Scene(
                stage,
                watch,
                topic,
                round,
                controller,
                stage.cluster().seenBy(controller),
                new Random(round.seed()),
                step -> tell("    " + step)));
        watch.assertNoFailure();
        tell(title + " passed; longest gaps: " + watch.takeGaps());
        played++;
    }

    /** With the time of day, by which the step is found in the nodes' logs. */
    private void tell(String step) {
        String line = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " " + step;
        story.add(line);
        System.out.println("faults: " + line);
    }
}
