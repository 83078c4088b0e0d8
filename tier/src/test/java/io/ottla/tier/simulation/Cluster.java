package io.ottla.tier.simulation;

import io.ottla.actors.controller.TierChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Three nodes, their journal and their store. */
final class Cluster {
    final World world;
    final Shape shape;
    final Store store;
    final Journal journal;
    final StoreInvariants storeInvariants;
    final CommitInvariants commits;
    final ReplicaInvariants replicaInvariants;
    final List<Node> nodes = new ArrayList<>();

    /** How many fetch sessions there have been. */
    long sessions;

    /** Hears of each change that a node has asked the controller for, and of each key before its deletion. */
    Consumer<TierChange> afterChange = change -> {};

    Consumer<String> beforeDeletion = key -> {};

    Cluster(World world, Shape shape) {
        this.world = world;
        this.shape = shape;
        this.store = new Store(world);
        this.journal = new Journal(world);
        this.storeInvariants = new StoreInvariants(world, store, journal);
        this.commits = new CommitInvariants(world, store, journal, shape);
        this.replicaInvariants = new ReplicaInvariants(world, journal);
        for (int id = 1; id <= 3; id++) {
            nodes.add(new Node(id));
        }
    }

    List<NodeProcess> processes() {
        return nodes.stream().flatMap(node -> node.process().stream()).toList();
    }

    List<HostedReplica> replicas() {
        return processes().stream()
                .flatMap(process -> process.replica().stream())
                .toList();
    }

    /** The replicas that take themselves for the leader. */
    List<HostedReplica> leaders() {
        return replicas().stream().filter(HostedReplica::leads).toList();
    }

    Optional<HostedReplica> leader() {
        return leaders().stream().filter(HostedReplica::isCurrent).findFirst();
    }

    /** Elects a replica of the ISR. Without one, or on demand, any running node leads. */
    void elect(boolean unclean) {
        List<Integer> running = processes().stream().map(NodeProcess::nodeId).toList();
        if (journal.topic().isEmpty() || running.isEmpty()) {
            return;
        }
        List<Integer> isr =
                journal.partition().isr().stream().filter(running::contains).toList();
        if (unclean || isr.isEmpty()) {
            List<Integer> others =
                    running.stream().filter(id -> !isr.contains(id)).toList();
            int leader = world.oneOf(others.isEmpty() ? running : others);
            journal.oracle().mayLose = true;
            journal.change(leader, true, List.of(leader));
            world.note(World.Event.UNCLEAN_ELECTION, journal.partition());
        } else {
            journal.change(world.oneOf(isr), true, isr);
            world.note(World.Event.ELECTION, journal.partition());
        }
    }
}
