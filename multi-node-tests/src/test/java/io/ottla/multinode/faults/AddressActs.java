package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Site;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;

/** Acts that change who is at an address. Nodes keep their folders, and so their identities (safety rule M9). */
final class AddressActs {
    private static final String THEIRS = "theirs-";
    /** In the log of a node that gets messages which are meant for another cluster. */
    private static final String DROPS = "ignoring messages from cluster";

    private AddressActs() {}

    /** One node comes back at other addresses. */
    static void moveOne(Scene scene, int victim) {
        scene.takeOut(victim);
        scene.moveAway(victim);
        scene.start(victim);
    }

    /** A node is copied to another machine, and takes records there. The old machine is switched on while the new one is down. */
    static void startOldCopy(Scene scene, int victim) {
        OttlaProcess node = scene.node(victim);
        Path old = node.data().resolveSibling("old-machine");
        Path current = node.data().resolveSibling("new-machine");
        SoleReplica sole = SoleReplica.on(scene, victim);
        scene.stop(victim);
        Folders.copy(node.data(), old);
        scene.moveAway(victim);
        scene.start(victim);
        sole.assertReadable();

        scene.stop(victim);
        Folders.move(node.data(), current);
        Folders.move(old, node.data());
        scene.moveAway(victim);
        scene.note("start the old copy of " + victim);
        node.relaunch();
        assertThat(node.awaitExit()).as("exit code of the old copy").isNotZero();
        assertThat(node.log()).contains("an old copy");

        node.wipe();
        Folders.move(current, node.data());
        scene.start(victim);
        sole.assertKept();
    }

    /** All nodes end, and come back at other addresses. */
    static void moveAll(Scene scene, int victim) {
        scene.end(scene.nodes());
        scene.shuffled(scene.nodes()).forEach(scene::moveAway);
        scene.start(scene.nodes());
    }

    /** Two nodes end, and each comes back at the addresses of the other. The rest keep running. */
    static void swapTwo(Scene scene, int victim) {
        List<Integer> two = List.of(victim, scene.anyOf(scene.others(victim)));
        scene.end(two);
        scene.note("swap " + two);
        Site first = scene.cluster().site(two.get(0));
        scene.cluster().move(two.get(0), scene.cluster().site(two.get(1)));
        scene.cluster().move(two.get(1), first);
        scene.start(two);
    }

    /**
     * A cluster of one starts at the {@code --akka} address of a dead node. It has a Kafka port of its own, because a client that
     * bootstraps there would rightly use it. The dead node returns elsewhere meanwhile, or to its address afterwards.
     */
    static void startStranger(Scene scene, int dead) {
        boolean returnsElsewhere = scene.random().nextBoolean();
        Restarts restarts = new Restarts(scene.cluster());
        scene.kill(dead);
        String address = scene.cluster().akka(dead);
        NodeSettings empty = NodeSettings.named("stranger")
                .with(Security.betweenNodes(scene.node(dead).settings()))
                .at(scene.cluster().site(dead).besidePlace());
        if (!address.startsWith("127.")) {
            scene.goOnWithout(dead);
            assertBeginsNoCluster(scene, empty.inCluster(List.of("--akka", address)));
        }
        scene.note("start another cluster at " + address);
        try (OttlaProcess stranger =
                OttlaProcess.start(empty.inCluster(List.of("--akka", address, "--bootstrap-expect", "1")))) {
            await("the stranger warns of the messages that it drops")
                    .until(() -> stranger.log().contains(DROPS));
            scene.goOnWithout(dead);
            assertBothWork(scene, scene.others(dead), stranger, "first");
            restarts.assertOnlyOfController();
            if (returnsElsewhere) {
                scene.moveAway(dead);
                scene.start(dead);
                scene.awaitWhole();
                assertBothWork(scene, scene.nodes(), stranger, "second");
            }
            assertThat(stranger.terminate()).isZero();
            stranger.closeAndForget();
        }
        if (!returnsElsewhere) {
            scene.start(dead);
        }
    }

    /** Each cluster changes its metadata and takes records, and neither knows a broker or topic of the other. */
    private static void assertBothWork(Scene scene, List<Integer> running, OttlaProcess stranger, String name) {
        String bootstrap = scene.node(running.get(0)).bootstrap();
        String ours = "ours-" + scene.round().number() + "-" + name;
        JavaClients.createTopic(bootstrap, new NewTopic(ours, 1, (short) 2));
        JavaClients.createTopic(stranger.bootstrap(), THEIRS + name, 1, Map.of());
        JavaClients.produce(stranger.bootstrap(), THEIRS + name, 0, 10);
        scene.watch().awaitProgress();

        assertThat(JavaClients.readAll(stranger.bootstrap(), THEIRS + name)).hasSize(10);
        NodeView theirs = NodeView.of(stranger.bootstrap());
        assertThat(theirs.brokers()).isEqualTo(Set.of(1));
        assertThat(theirs.topics()).contains(THEIRS + name).doesNotContain(ours, scene.topic());
        for (int node : running) {
            assertThat(scene.cluster().seenBy(node).topics()).noneMatch(topic -> topic.startsWith(THEIRS));
        }
        scene.deleteTopic(ours);
    }

    /** So starts the first node of a grown cluster whose volume is not mounted. */
    private static void assertBeginsNoCluster(Scene scene, NodeSettings empty) {
        scene.note("start a node with empty folders and without --join");
        try (OttlaProcess node = OttlaProcess.launch(empty)) {
            await("the node refuses to start").until(() -> !node.isAlive());
            assertThat(node.log()).contains("has had a node at this address");
            node.closeAndForget();
        }
    }
}
