package io.ottla.multinode.operator;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Site;
import io.ottla.multinode.workload.Workload;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An operator on a bad day: each round does one {@link Act} to three nodes under load. After each round the cluster is whole, and
 * the clients' histories show no anomaly. The short form does each quick act once from a fixed seed; the long form does every act.
 *
 * <p>{@code -Dottla.crash.rounds=n} sets the number of rounds, {@code -Dottla.seed=n} repeats the choices, and {@code
 * -Dottla.acts=pause,move-all} names the acts. {@code make operator} sets them.
 */
@Tag("faults")
@Tag("part:cluster")
class OperatorIT {
    private static final List<Act> ACTS = Optional.ofNullable(System.getProperty("ottla.acts"))
            .map(Act::named)
            .orElse(Stream.of(Act.values())
                    .filter(act -> Form.of(act.isQuick(), true))
                    .toList());
    private static final int ROUNDS = Integer.getInteger("ottla.crash.rounds", ACTS.size());
    private static final long SEED = Long.getLong("ottla.seed", Form.of(1L, System.nanoTime()));
    /** So many rounds share a topic and a history. Then both are checked and dropped, so that a run of any length fits into memory. */
    private static final int ROUNDS_PER_HISTORY = 10;

    private static final int RECORDS_PER_SECOND = 400;

    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.with(
            3,
            settings -> settings.with("log.dirs", "volume1/ottla,volume2/ottla")
                    .with("offsets.topic.num.partitions", "6")
                    .with("transaction.state.log.num.partitions", "6")
                    // Leaderships return soon, so that every victim has some.
                    .with("leader.imbalance.check.interval.seconds", "3"));

    private final ClusterOfProcesses cluster = EXTENSION.cluster();
    private final Deque<Site> vacant =
            Stream.generate(Site::free).limit(3).collect(Collectors.toCollection(ArrayDeque::new));
    private final List<String> story = new ArrayList<>();
    private long checked;

    @Test
    void theClusterIsWholeAfterEveryActAndLosesNothing() {
        List<Round> rounds = Round.draw(ACTS, ROUNDS, SEED);
        tell(ROUNDS + " rounds with " + properties());
        try {
            for (int first = 0; first < ROUNDS; first += ROUNDS_PER_HISTORY) {
                underOneHistory(rounds.subList(first, Math.min(ROUNDS, first + ROUNDS_PER_HISTORY)));
            }
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError(
                    String.join("\n", story) + "\nrepeat with " + properties() + "\n" + failure, failure);
        }
        tell("no anomaly in " + ROUNDS + " rounds and " + checked + " acknowledged records");
    }

    private void underOneHistory(List<Round> rounds) {
        String topic = "work-" + rounds.get(0).number();
        try (Workload workload = Workload.replicated(cluster, topic, 3, traffic())) {
            workload.awaitProgress(Scene.SOME);
            Wholeness.await(cluster, Scene.NODES);
            rounds.forEach(round -> play(round, workload));
            tell("check the history of " + topic);
            workload.finish();
            checked += workload.acknowledged();
        }
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            JavaClients.get(admin.deleteTopics(List.of(topic)).all());
        }
    }

    private void play(Round round, Workload workload) {
        tell("round " + round.number() + ": " + round.act());
        Scene scene = new Scene(
                cluster, workload, vacant, round.number(), new Random(round.seed()), step -> tell("    " + step));
        round.act().perform(scene);
        scene.note("wait until the cluster is whole");
        scene.awaitWhole();
        workload.lookUpCommits();
    }

    /** The clients know every address that a node may move to. */
    private Workload.Traffic traffic() {
        String elsewhere = vacant.stream().map(site -> site.addresses().kafka()).collect(Collectors.joining(","));
        return new Workload.Traffic(cluster.bootstrap() + "," + elsewhere, RECORDS_PER_SECOND);
    }

    /** With the time of day, by which the step is found in the nodes' logs. */
    private void tell(String step) {
        String line = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " " + step;
        story.add(line);
        System.out.println("operator: " + line);
    }

    private static String properties() {
        return "-Dit.test=OperatorIT -Dottla.long=" + Form.of(false, true) + " -Dottla.seed=" + SEED
                + " -Dottla.crash.rounds=" + ROUNDS + " -Dottla.acts="
                + ACTS.stream().map(Act::toString).collect(Collectors.joining(","));
    }
}
