package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeNetwork;
import io.ottla.multinode.harness.NodeNetwork.Loss;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Cuts between nodes. The clients reach every node throughout, also one that the others have lost (safety rules M3, M4, M11, M12). */
final class NetworkActs {
    /** By then TCP waits about as long again before it resends. */
    private static final Duration BLACK_HOLE = Duration.ofSeconds(63);

    private final Scene scene;
    private final int victim;
    private final NodeNetwork network;

    private NetworkActs(Scene scene, int victim) {
        this.scene = scene;
        this.victim = victim;
        this.network = scene.stage().network();
    }

    /** Nothing passes between a node and the others. It goes on telling what it knew, and learns the rest afterwards. */
    static Fault cutOff(Scene scene, int victim) {
        NetworkActs act = new NetworkActs(scene, victim);
        act.cutBothWays(scene.others(victim), scene.anyOf(List.of(Loss.DROPPED, Loss.REJECTED)));
        String meanwhile = "meanwhile-" + scene.round().number();
        Runnable check = () -> {
            scene.goOnWithout(victim);
            ReplacedLeader.of(scene, victim).assertDeniesNoRecord();
            act.awaitIsolation();
            if (scene.hasOneAct()
                    && scene.partitionsOn(victim).stream()
                            .anyMatch(one -> scene.viewBefore().leader(one) == victim)) {
                scene.awaitUnready(victim);
            }
            JavaClients.createTopic(scene.node(scene.others(victim).get(0)).bootstrap(), meanwhile, 1, Map.of());
            assertThat(scene.cluster().seenBy(victim).topics())
                    .contains(scene.topic())
                    .doesNotContain(meanwhile);
        };
        return new Fault(check, () -> {
            act.heal();
            if (scene.hasOneAct()) {
                scene.watch()
                        .await(
                                "the minority learns",
                                () -> assertThat(scene.cluster().seenBy(victim).topics())
                                        .contains(meanwhile));
                scene.deleteTopic(meanwhile);
            }
        });
    }

    /** Packets between a node and the others are dropped for a minute. */
    static Fault blackHole(Scene scene, int victim) {
        NetworkActs act = new NetworkActs(scene, victim);
        long begun = System.nanoTime();
        act.cutBothWays(scene.others(victim), Loss.DROPPED);
        Runnable check = () -> {
            act.awaitIsolation();
            scene.hold(BLACK_HOLE.minus(Scene.since(begun)));
        };
        return new Fault(check, act::heal);
    }

    /** Connections can be made only from a node, or only to it. */
    static Fault cutOneWay(Scene scene, int victim) {
        NetworkActs act = new NetworkActs(scene, victim);
        boolean inbound = scene.random().nextBoolean();
        for (int other : scene.others(victim)) {
            act.cut(inbound ? other : victim, inbound ? victim : other, Loss.KAFKA_PORT);
            act.cut(inbound ? other : victim, inbound ? victim : other, Loss.NODE_PORT);
        }
        return new Fault(() -> scene.awaitWarning(scene.nodes(), "no_controller|too_few_voters"), act::heal);
    }

    /**
     * Two nodes lack only each other, and the controller is the bridge between them. Both stay members, and one of them
     * gives its leaderships away.
     */
    static Fault cutPair(Scene scene, int victim) {
        NetworkActs act = new NetworkActs(scene, victim);
        List<Integer> pair = scene.shuffled(scene.others(scene.controller()));
        int one = pair.contains(victim) ? victim : pair.get(1);
        act.cutLink(one, pair.get(pair.get(0) == one ? 1 : 0));
        Runnable check = () -> {
            assertThat(scene.cluster().seenBy(scene.controller()).brokers()).containsAll(scene.nodes());
            scene.awaitWarning(pair, "broken_link");
        };
        return new Fault(check, act::heal);
    }

    /** The bridge of such a pair ends, and starts again. With either of the two it is a majority. */
    static void cutPairAndRestartBridge(Scene scene, int victim) {
        int bridge = scene.controller();
        Fault cut = cutPair(scene, victim);
        scene.watch().awaitProgress();
        scene.end(List.of(bridge));
        scene.node(bridge).relaunch();
        scene.watch().awaitProgress();
        cut.end().run();
    }

    /** A node and the controller lack only each other. A third node is the bridge. */
    static Fault cutFromController(Scene scene, int victim) {
        NetworkActs act = new NetworkActs(scene, victim);
        act.cutLink(scene.controller(), victim == scene.controller() ? scene.anyOf(scene.others(victim)) : victim);
        return new Fault(() -> scene.awaitWarning(scene.nodes(), "no_controller|too_few_voters"), act::heal);
    }

    /** That node has the last copy of a partition. The controller moves to a node that reaches it. */
    static void cutLastCopyFromController(Scene scene, int victim) {
        int controller = scene.controller();
        int holder = victim == controller ? scene.anyOf(scene.others(victim)) : victim;
        SoleReplica sole = SoleReplica.on(scene, holder);
        NetworkActs act = new NetworkActs(scene, victim);
        act.cutLink(controller, holder);
        scene.watch().await("another controller, beside which node " + holder + " leads", () -> {
            int bridge = scene.others(controller).stream()
                    .filter(node -> node != holder)
                    .findFirst()
                    .orElseThrow();
            assertThat(scene.cluster().controller()).isNotEqualTo(controller);
            assertThat(scene.cluster().seenBy(bridge).leader(sole.partition())).isEqualTo(holder);
        });
        act.heal();
        sole.assertKept();
    }

    /** A firewall stops replication and transactions between a node and the others. Its heartbeats pass. */
    static Fault cutKafkaPort(Scene scene, int victim) {
        NetworkActs act = new NetworkActs(scene, victim);
        act.cutBothWays(scene.others(victim), Loss.KAFKA_PORT);
        Runnable check = () -> {
            scene.awaitLeadersLeave(victim);
            scene.awaitWarning(scene.nodes(), "stalled_follower|unreachable.*");
        };
        return new Fault(check, act::heal);
    }

    /** A firewall stops membership and metadata between a node and the others. Replication passes. */
    static Fault cutNodePort(Scene scene, int victim) {
        NetworkActs act = new NetworkActs(scene, victim);
        act.cutBothWays(scene.others(victim), Loss.NODE_PORT);
        return new Fault(act::awaitIsolation, act::heal);
    }

    private void awaitIsolation() {
        scene.goOnWithout(victim);
        scene.awaitWarning(List.of(victim), "no_controller");
        scene.watch()
                .await(
                        "node " + victim + " must not be stoppable",
                        () -> assertThat(scene.node(victim).health("stoppable")).isEqualTo(503));
    }

    /** Half of the time only the packets of one direction are lost, which stops the connections of both. */
    private void cutLink(int one, int other) {
        cut(one, other, Loss.DROPPED);
        if (scene.random().nextBoolean()) {
            cut(other, one, Loss.DROPPED);
        }
    }

    private void cutBothWays(List<Integer> others, Loss loss) {
        for (int other : others) {
            cut(victim, other, loss);
            cut(other, victim, loss);
        }
    }

    private void cut(int from, int to, Loss loss) {
        scene.note("cut from " + from + " to " + to + ": " + loss);
        network.cut("node" + victim, host(from), host(to), loss);
    }

    private void heal() {
        network.heal("node" + victim);
    }

    private int host(int node) {
        return network.hostOf(scene.cluster().site(node));
    }
}
