package io.ottla.actors.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.TopicsImage;
import io.ottla.limits.level.Capability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** Runs one cluster from one seed: some seconds of faults, then peace, in which everything must be well again. */
public final class ClusterSimulator {
    private static final long BROKERS_THERE_MS = 1_000;
    private static final long FAULTS_FROM_MS = 1_500;
    private static final long FAULTS_UNTIL_MS = FAULTS_FROM_MS + 8_000;
    private static final long LEADERS_THERE_MS = FAULTS_UNTIL_MS + 4_000;
    private static final long END_MS = LEADERS_THERE_MS + 8_000;
    private static final long MOMENT_MS = 1_000;
    private static final long RECOVERY_MS = 4_000;

    private final SimulatedWorld world;
    private final Workload workload;
    private final ClusterFaults faults;
    private boolean storeAlone;

    private ClusterSimulator(long seed, Set<Rule> broken, Workload workload) {
        this.workload = workload;
        world = new SimulatedWorld(seed, broken, workload);
        faults = new ClusterFaults(world, FAULTS_UNTIL_MS, workload.bringsAnOperator());
    }

    /** Runs a seed; returns how many records were acknowledged. */
    static int run(long seed, Set<Rule> broken) {
        return run(seed, broken, broken.contains(Rule.KEEP_DELETIONS) ? new TableWriters() : new PlainProducers());
    }

    /** Runs a seed in which no rule of the cluster is broken, with a workload of its own. */
    public static void run(long seed, Workload workload) {
        run(seed, Set.of(), workload);
    }

    static int run(long seed, Set<Rule> broken, Workload workload) {
        try {
            return new ClusterSimulator(seed, broken, workload).run();
        } catch (RuntimeException | AssertionError e) {
            throw new Failed(seed, e);
        }
    }

    /**
     * Runs a seed whose topic replicates through a store that fails. Returns how many reads the store has answered.
     *
     * @param storeAlone whether nothing else fails. No replica may then leave the ISR
     */
    public static long runWithStore(long seed, Workload workload, boolean storeAlone) {
        try {
            ClusterSimulator simulator = new ClusterSimulator(seed, Set.of(), workload);
            SimulatedStore store = new SimulatedStore(simulator.world);
            simulator.world.store = Optional.of(store);
            simulator.storeAlone = storeAlone;
            simulator.run();
            return store.served();
        } catch (RuntimeException | AssertionError e) {
            throw new Failed(seed, e);
        }
    }

    /** A seed in which something was wrong. */
    static final class Failed extends AssertionError {
        private static final long serialVersionUID = 1;

        Failed(long seed, Throwable cause) {
            super("seed " + seed + " (-Dottla.seed=" + seed + "): " + cause.getMessage(), cause);
        }

        /** The invariant that did not hold; empty where a machine found fault with itself. */
        Optional<Invariant> invariant() {
            return getCause() instanceof Invariants.Violation violation
                    ? Optional.of(violation.invariant)
                    : Optional.empty();
        }

        boolean broke(Invariant expected) {
            return invariant().equals(Optional.of(expected));
        }
    }

    private int run() {
        world.nodes.forEach(SimulatedNode::start);
        world.electController();
        new ClusterTraffic(world, workload).begin();
        until(BROKERS_THERE_MS);
        createTopic();
        workload.begin(new SimulatedCluster(world));
        until(FAULTS_FROM_MS);
        world.store.ifPresent(store -> store.failUntil(FAULTS_UNTIL_MS));
        TopicsImage before = world.controller.committed().topics();
        if (!storeAlone) {
            world.time.after(0, faults::next);
        }
        until(FAULTS_UNTIL_MS);
        if (storeAlone) {
            assertThat(world.controller.committed().topics().all())
                    .as("R15: the partitions")
                    .containsExactlyElementsOf(before.all());
        }
        faults.makePeace();
        workload.peace();
        until(LEADERS_THERE_MS);
        Wholeness wholeness = new Wholeness(world);
        wholeness.checkLeaders();
        until(world.removesRecords ? LEADERS_THERE_MS + MOMENT_MS : END_MS);
        while (!wholeness.isWhole() && world.time.step(END_MS + MOMENT_MS)) {
            // Each step checks what it changes.
        }
        wholeness.check();
        workload.check();
        world.store.ifPresent(SimulatedStore::check);
        if (world.rules.switches()
                && !world.rules.waitsForAllReplicas()
                && world.controller.committed().allows(Capability.DURABLE_ELIGIBILITY)) {
            loseOneNodeInAPowerFailure(wholeness);
        }
        return world.invariants.acknowledged();
    }

    /** A durable topic gets leaders without an operator, whatever it was before. The invariants check that they lack nothing. */
    private void loseOneNodeInAPowerFailure(Wholeness wholeness) {
        world.operator.setDurable(true);
        long limitMs = world.time.nowMs() + RECOVERY_MS;
        until(world.time.nowMs() + MOMENT_MS);
        while (!(wholeness.isWhole() && world.nodes.stream().allMatch(SimulatedNode::hasForcedAll))) {
            if (!world.time.step(limitMs)) {
                throw new Invariants.Violation(Invariant.ALL_IS_WELL_AGAIN, "a durable topic does not count as forced");
            }
        }
        faults.blackOut(world.anyNode());
        until(world.time.nowMs() + RECOVERY_MS);
        wholeness.checkAllLed();
    }

    private void until(long ms) {
        while (world.time.step(ms)) {
            // Each step checks what it changes.
        }
    }

    private void createTopic() {
        TestInbox<Controller.TopicsChanged> inbox = TestInbox.create();
        Controller.NewTopic topic =
                new Controller.NewTopic(SimulatedWorld.TOPIC, world.partitions, 3, Map.of(), Map.of());
        world.controller.decide(new Controller.CreateTopics(List.of(topic), false, inbox.getRef()), world.time.nowMs());
        Controller.TopicsChanged answer = inbox.receiveMessage();
        if (answer.results().get(0).error() != Errors.NONE) {
            throw new IllegalStateException("the simulated cluster has no topic: " + answer);
        }
    }
}
