package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T11_ALL_PROGRESSES;
import static io.ottla.tier.simulation.Invariant.T14_RESTORES_ARE_WHOLE;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.limits.level.Capability;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** One seed: work under faults, and then the proof that everything progresses again. */
final class TierRun {
    private static final long STEP_MS = 100;
    private static final long FAULTS_MS = 35_000;
    private static final long PATIENCE_MS = 90_000;

    private final World world;
    private final Cluster cluster;
    private final Journal journal;
    private final Operator operator;
    private final Faults faults;
    private final Producers producers;
    private final Consumers consumers;
    private final Restores restores;

    TierRun(long seed, Optional<BrokenRule> broken) {
        world = new World(seed, broken);
        cluster = new Cluster(world, Shape.draw(world));
        journal = cluster.journal;
        operator = new Operator(cluster);
        faults = new Faults(cluster, operator);
        producers = new Producers(cluster);
        consumers = new Consumers(cluster);
        restores = new Restores(cluster);
    }

    /** Returns what has happened. Throws an {@link AssertionError} that begins with the first violated invariant. */
    Set<World.Event> run() {
        world.trace("SHAPE", cluster.shape);

        journal.append(new MetadataEvent.ClusterLevelRaised(Capability.OLDEST_LEVEL));
        cluster.nodes.forEach(node -> node.start(cluster));
        world.every(STEP_MS, this::step);
        world.faulty = true;
        world.run(FAULTS_MS);
        world.faulty = false;
        await("healing", this::isHealed);
        stallStore();
        await("healing after a stall", this::isHealed);
        readEverything();
        sweep();
        return world.seen;
    }

    /** The objects that the run has left. */
    List<String> keys() {
        return cluster.store.bucket.keys("");
    }

    private void step() {
        for (Node node : cluster.nodes) {
            node.disk.setTime(world.wallMs());
            if (world.chance(0.1)) {
                node.start(cluster);
            }
        }
        faults.step();
        if (journal.topic().isPresent()
                && journal.image().liveBroker(journal.partition().leader()).isEmpty()) {
            cluster.elect(false);
        }
        if (world.chance(0.4)) {
            operator.tend();
        }
        if (world.faulty) {
            work();
        }
        producers.endTransactions(world.faulty ? 0.15 : 1);
        cluster.replicas().forEach(HostedReplica::maintain);
        if (world.breaks(BrokenRule.A_SWEEP_IGNORES_VERSIONS)) {
            cluster.storeInvariants.sweepWithoutVersions();
        }
    }

    private void work() {
        cluster.leaders().stream()
                .filter(leader -> world.chance(leader.isCurrent() ? 0.7 : 0.2))
                .forEach(producers::produce);
        consumers.step();
        if (world.chance(0.02)) {
            restores.check();
        }
    }

    /** All replicas are in sync, and the store has every record. */
    private boolean isHealed() {
        TierPointer pointer = journal.pointer();
        return journal.tiered().enabled()
                && !journal.storeIsAhead
                && cluster.processes().stream().noneMatch(process -> process.store.losesMount)
                && pointer.manifest()
                        .filter(name -> name.start() == pointer.start())
                        .isPresent()
                && isReplicated()
                && cluster.replicas().stream()
                        .allMatch(replica ->
                                replica.tier.equals(pointer) && replica.log().logEndOffset() == pointer.next());
    }

    private boolean isReplicated() {
        return cluster.replicas().size() == 3
                && journal.partition().isr().size() == 3
                && cluster.leader()
                        .filter(leader -> cluster.replicas().stream()
                                .allMatch(replica -> replica.isCurrent()
                                        && replica.log().highWatermark()
                                                == leader.log().logEndOffset()))
                        .isPresent();
    }

    /** A clean election, producing, replication and local reads need no store. */
    private void stallStore() {
        cluster.store.stalledUntilMs = Long.MAX_VALUE;
        cluster.elect(false);
        await("an election without the store", this::isReplicated);
        HostedReplica leader = cluster.leader().orElseThrow();
        Reader reader = new Reader(leader, leader.log().logEndOffset());
        for (int count = 0; count < 8; count++) {
            producers.produce(leader);
        }
        await("replication without the store", this::isReplicated);
        read(reader);
        cluster.store.stalledUntilMs = 0;
    }

    private void readEverything() {
        for (HostedReplica replica : cluster.replicas()) {
            cluster.replicaInvariants.checkMemory(replica);
            read(new Reader(replica, 0));
        }
    }

    private void read(Reader reader) {
        await("reading " + reader.replica, () -> {
            boolean more = true;
            while (more) {
                more = reader.fetch();
            }
            return reader.offset >= reader.replica.log().logEndOffset();
        });
    }

    private void sweep() {
        cluster.store.settle();
        // Retention may pass a rival manifest only after the first day's sweep.
        world.skipADay();
        world.run(10_000);
        world.skipADay();
        for (long waitedMs = 0;
                waitedMs < PATIENCE_MS && !cluster.storeInvariants.garbage().isEmpty();
                waitedMs += 500) {
            world.run(500);
        }
        List<String> garbage = cluster.storeInvariants.garbage();
        world.check(garbage.isEmpty(), T14_RESTORES_ARE_WHOLE, "sweeps have left {}", garbage);
        restores.check();
        world.run(0);
    }

    private void await(String what, BooleanSupplier done) {
        long untilMs = world.nowMs() + PATIENCE_MS;
        while (!done.getAsBoolean()) {
            if (world.nowMs() > untilMs) {
                world.check(
                        false,
                        T11_ALL_PROGRESSES,
                        "{} does not end: {}, {}, {}",
                        what,
                        cluster.replicas(),
                        journal.pointer(),
                        cluster.processes().stream()
                                .map(process -> process.worker.status())
                                .toList());
            }
            world.run(STEP_MS);
        }
    }
}
