package io.ottla.actors.simulation.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What goes wrong: crashes, stops, cuts, full disks, controllers that move, brokers that are fenced for nothing; and what operators do meanwhile. */
final class ClusterFaults {
    private static final long TIME_TO_LEAVE_MS = 300;
    private static final Set<Integer> KINDS_THAT_MEND = Set.of(4, 5, 9, 12);
    private static final int PREFERRED_ELECTION = 19;
    private static final int SWITCH = 20;
    private static final int BLACKOUT = 21;

    private final SimulatedWorld world;
    private final long untilMs;
    private final List<Integer> kinds = new ArrayList<>();

    /**
     * Faults up to this moment.
     *
     * @param operator whether an operator does something meanwhile
     */
    ClusterFaults(SimulatedWorld world, long untilMs, boolean operator) {
        this.world = world;
        this.untilMs = untilMs;
        IntStream.range(0, operator ? 19 : 17).forEach(kinds::add);
        if (world.rules.switches()) {
            // A switch matters only in a cluster that commits records.
            kinds.removeIf(kind -> !KINDS_THAT_MEND.contains(kind) && world.random.nextInt(3) > 0);
            kinds.addAll(List.of(SWITCH, SWITCH, SWITCH, SWITCH, BLACKOUT));
        }
        if (world.removesRecords) {
            // New copies that get the lead need a cluster that works, so each seed leaves half of the faults out.
            kinds.removeIf(kind -> !KINDS_THAT_MEND.contains(kind) && world.random.nextBoolean());
            kinds.addAll(List.of(17, 17, 17, PREFERRED_ELECTION, PREFERRED_ELECTION));
        }
    }

    /** One fault now, and others later. */
    void next() {
        if (world.time.nowMs() > untilMs) {
            return;
        }
        world.time.after(20L + world.random.nextInt(400), this::next);
        SimulatedNode node = victim();
        int kind = kinds.get(world.random.nextInt(kinds.size()));
        world.trace.tell(() -> "fault " + kind + " at node " + node.id());
        switch (kind) {
            case 0, 1, 2 -> crash(node, losesPower(kind) ? SimulatedNode::losePower : SimulatedNode::kill);
            case 3 -> crash(node, world.random.nextInt(4) == 0 ? SimulatedNode::loseDisk : SimulatedNode::shutDown);
            case 4, 5, 6, 7 -> startOne();
            case 8 -> node.pause(true);
            case 9 -> world.nodes.forEach(one -> one.pause(false));
            case 10, 11 -> {
                world.network.mend();
                cutSomething(node);
            }
            case 12 -> {
                world.network.mend();
                world.network.disturb(world.random.nextInt(4) * 0.1, world.random.nextInt(3) * 0.1);
            }
            case 13 -> world.electController();
            case 14 -> world.controller.fence(node.id(), world.time.nowMs());
            case 15 -> leave(node);
            case 16 -> refuseWrites(node);
            case PREFERRED_ELECTION -> world.operator.electPreferred();
            case SWITCH -> switchDurability();
            case BLACKOUT -> blackOut(node);
            default -> world.operator.act(node);
        }
    }

    /** The power often fails while the nodes are still switching. */
    private void switchDurability() {
        world.operator.setDurable(world.random.nextBoolean());
        long failsInMs = world.random.nextInt(300);
        if (world.random.nextInt(3) == 0 && world.time.nowMs() + failsInMs < untilMs) {
            world.time.after(failsInMs, () -> blackOut(world.anyNode()));
        }
    }

    /** All nodes lose power, and all but one return. */
    void blackOut(SimulatedNode away) {
        world.nodes.forEach(node -> crash(node, SimulatedNode::losePower));
        world.nodes.stream().filter(node -> node != away).forEach(SimulatedNode::start);
    }

    /** Only a leader is left with a tail that the others lack. */
    private SimulatedNode victim() {
        int leader = world.removesRecords && world.random.nextBoolean() ? new SimulatedCluster(world).leaderOf(0) : 0;
        return leader == 0 ? world.anyNode() : world.node(leader);
    }

    /** Where acknowledgements wait for disks, nothing less is worth trying. */
    private boolean losesPower(int kind) {
        return kind == 2 || world.rules.forced();
    }

    private void crash(SimulatedNode node, Consumer<SimulatedNode> how) {
        if (!node.isUp()) {
            return;
        }
        how.accept(node);
        world.trace.tell(() ->
                "node " + node.id() + " ends: " + (node.mayLack() ? "lost" : node.isUnclean() ? "killed" : "clean"));
        world.damages.ended(node);
    }

    /** A node in the dark, one route that passes one way only, or two halves. */
    private void cutSomething(SimulatedNode node) {
        SimulatedNode other = world.anyNode();
        switch (world.random.nextInt(4)) {
            case 0 -> world.network.isolate(node.id(), world.nodes.size());
            case 1 -> world.network.cut(node.id(), other.id());
            case 2 ->
                world.nodes.forEach(one -> world.nodes.stream()
                        .filter(two -> one.id() % 2 != two.id() % 2)
                        .forEach(two -> world.network.cut(one.id(), two.id())));
            default -> world.trace.tell(() -> "all routes pass");
        }
    }

    private void refuseWrites(SimulatedNode node) {
        if (world.random.nextBoolean()) {
            node.fillDisk();
        } else {
            node.replicas().forEach(HostedReplica::freeze);
        }
    }

    private void startOne() {
        world.nodes.stream().filter(node -> !node.isUp()).findFirst().ifPresent(SimulatedNode::start);
    }

    /** A node leaves in order: others lead first. */
    private void leave(SimulatedNode node) {
        if (node.isRunning() && world.hasController()) {
            world.operator.shutDown(node);
            endSoon(node, node.incarnation());
        }
    }

    private void endSoon(SimulatedNode node, UUID process) {
        world.time.after(TIME_TO_LEAVE_MS, () -> {
            boolean isThere = node.isUp() && node.incarnation().equals(process);
            if (isThere && !node.isRunning()) {
                endSoon(node, process);
            } else if (isThere) {
                crash(node, SimulatedNode::shutDown);
                if (world.time.nowMs() > untilMs) {
                    node.start();
                }
            }
        });
    }

    /** Everything is mended, and every node runs. */
    void makePeace() {
        world.network.mend();
        world.network.disturb(0, 0);
        world.operator.resetSettings();
        world.nodes.forEach(node -> {
            node.pause(false);
            if (!node.isUp()) {
                node.start();
            }
        });
    }
}
