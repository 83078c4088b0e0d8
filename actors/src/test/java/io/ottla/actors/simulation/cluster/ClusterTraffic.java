package io.ottla.actors.simulation.cluster;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.level.Capability;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What nodes and controller say to each other. */
final class ClusterTraffic {
    static final long TICK_MS = 20;
    private static final long CONTROLLER_TICK_MS = 50;

    private static final int LATE_METADATA_MS = 150;

    private final SimulatedWorld world;
    private final Workload workload;

    ClusterTraffic(SimulatedWorld world, Workload workload) {
        this.world = world;
        this.workload = workload;
    }

    /** Everybody begins to talk. */
    void begin() {
        world.nodes.forEach(node -> world.time.after(node.id(), () -> tick(node)));
        world.time.after(0, this::tickController);
    }

    private void tickController() {
        world.time.after(CONTROLLER_TICK_MS, this::tickController);
        int host = world.controller.host();
        if (!world.hasController()) {
            if (world.random.nextInt(4) == 0) {
                world.electController();
            }
            return;
        }
        long term = world.controller.term();
        world.controller.tick(world.time.nowMs());
        world.operator.watch();
        MetadataImage image = world.controller.committed();
        for (SimulatedNode node : world.nodes) {
            beat(host, term, node, image);
            long late = world.random.nextInt(10) == 0 ? world.random.nextInt(LATE_METADATA_MS) : 0;
            world.time.after(late, () -> world.network.send(host, node.id(), () -> learn(host, term, node, image)));
        }
        world.invariants.holdEverywhere(world.nodes);
    }

    private void beat(int host, long term, SimulatedNode node, MetadataImage image) {
        BrokerImage broker = image.brokers().get(node.id());
        if (broker != null) {
            world.network.send(host, node.id(), () -> {
                if (node.isRunning() && node.incarnation().equals(broker.incarnation())) {
                    node.beat(term, broker.fenced(), image.sequenceNr());
                }
            });
        }
    }

    private void learn(int host, long term, SimulatedNode node, MetadataImage image) {
        if (!node.isRunning()) {
            return;
        }
        node.learn(term, image);
        var incarnation = node.incarnation();
        long knows = node.image().sequenceNr();
        world.network.send(node.id(), host, () -> {
            if (world.node(host).isRunning()) {
                world.controller.heard(term, node.id(), incarnation, knows, world.time.nowMs());
            }
        });
        LogsReported logs = node.logsWithoutLeader();
        if (!logs.logs().isEmpty()) {
            world.network.send(node.id(), host, () -> {
                if (world.node(host).isRunning()) {
                    world.controller.reported(term, logs, world.time.nowMs());
                }
            });
        }
    }

    private void tick(SimulatedNode node) {
        world.time.after(TICK_MS, () -> tick(node));
        if (!node.isRunning()) {
            return;
        }
        if (node.registration().isEmpty()) {
            register(node);
        } else {
            node.maintain();
            workload.tick(node.id());
        }
    }

    private void register(SimulatedNode node) {
        Optional<List<Controller.LogsOfTopic>> logs = world.controller
                .committed()
                .topics()
                .topic(SimulatedWorld.TOPIC)
                .map(topic -> List.of(new Controller.LogsOfTopic(node.logDir(), topic.id(), node.found())));
        var request = new Controller.RegisterBroker(
                node.id(),
                node.incarnation(),
                "host",
                9092,
                Optional.empty(),
                new NodeAddress("host", node.id()),
                new UUID(0, node.id()),
                List.of(node.logDir()),
                node.cleanEpoch(),
                0,
                Capability.NEWEST_LEVEL,
                logs,
                Optional.of(new Controller.LogChanges(List.of(), List.of(), 0, node.forced())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                TestInbox.<Controller.BrokerRegistration>create().getRef());
        int host = world.controller.host();
        long term = world.controller.term();
        world.network.send(node.id(), host, () -> {
            boolean same = node.isUp() && node.incarnation().equals(request.incarnation());
            if (same && world.node(host).isRunning()) {
                world.controller.register(term, request, world.time.nowMs());
            }
        });
    }
}
