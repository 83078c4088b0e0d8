package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Ottla;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/** Acts that change the number of nodes, with {@code ottla cluster decommission}. Replicas and votes follow (safety rules R6, Q6). */
final class SizeActs {
    /** For an eased run. Beside its loads, a further node and its workers leave each node of two cores silent for over 2 s at times. */
    private static final ClusterSetting LONGER_SILENCE = new ClusterSetting("ottla.silence.ms", "5000");

    private SizeActs() {}

    /** A node gives up its replicas and its vote, and gets both back. */
    static void decommissionAndUndo(Scene scene, int victim) {
        drain(scene, victim, victim);
        undo(scene, victim);
    }

    /** Two nodes leave, and join again with the same ids. Each returns with empty folders, or with its old ones and still decommissioned. */
    static void shrinkAndGrow(Scene scene, int victim) {
        List<Integer> order = scene.shuffled(scene.nodes());
        List<Integer> leaving = order.subList(0, 2);
        List<Integer> left = new ArrayList<>(scene.nodes());
        for (Integer node : leaving) {
            left.remove(node);
            remove(scene, node, left);
        }
        scene.awaitWhole(left);
        List<Integer> asTheyWere = new ArrayList<>();
        for (int node : leaving) {
            if (scene.random().nextBoolean()) {
                scene.note("wipe " + node);
                scene.node(node).wipe();
            } else {
                asTheyWere.add(node);
            }
        }
        scene.start(leaving);
        if (!asTheyWere.isEmpty()) {
            scene.awaitWarning(scene.nodes(), "placement");
            assertThat(scene.cluster().voters()).doesNotContainAnyElementsOf(asTheyWere);
            asTheyWere.forEach(node -> undo(scene, node));
        }
    }

    /** A further node joins and takes the replicas of another. That one is kept after all, and the new one leaves. */
    static void growAndShrink(Scene scene, int relieved) {
        int added = addBeside(scene, relieved);
        drain(scene, relieved, added);
        scene.awaitWarning(withAdded(scene), "placement");
        assertThat(scene.cluster().voters()).doesNotContain(relieved);
        undo(scene, relieved);
        scene.awaitWhole(withAdded(scene));
        removeAdded(scene);
    }

    /** A wrong digit is refused while a voter is down. Then a node leaves while another is killed and comes back. */
    static void decommissionBesideFault(Scene scene, int leaving) {
        int failing = scene.anyOf(scene.others(leaving));
        if (scene.nodes().size() == 3) {
            scene.kill(failing);
            scene.goOnWithout(failing);
            assertThat(Ottla.at(scene.node(leaving).bootstrap(), "cluster", "decommission", String.valueOf(leaving))
                            .run()
                            .err())
                    .contains("would lose its majority", "[" + failing + "] are down");
            scene.start(failing);
            scene.awaitWhole();
        }
        int added = addBeside(scene, leaving);
        scene.awaitWhole(withAdded(scene));
        scene.note("begin to decommission " + leaving);
        Ottla.at(scene.node(added).bootstrap(), "setting", "set", "ottla.decommission.brokers=" + leaving)
                .output();
        scene.kill(failing);
        scene.start(failing);
        drain(scene, leaving, added);
        undo(scene, leaving);
        removeAdded(scene);
    }

    /** A decommission that is undone has left two votes in one rack. They spread again by themselves, and then that rack fails. */
    static void loseRack(Scene scene, int victim) {
        int added = addBeside(scene, victim);
        List<Integer> all = withAdded(scene);
        List<Integer> rack = all.stream()
                .filter(node -> node == added || Stage.rack(node).equals(Stage.rack(victim)))
                .toList();
        List<Integer> rest = all.stream().filter(node -> !rack.contains(node)).toList();
        int away = rest.contains(3) ? 3 : scene.anyOf(rest);
        drain(scene, away, added);
        undo(scene, away);
        scene.note("spread the replicas");
        Ottla.at(scene.node(added).bootstrap(), "cluster", "balance", "--execute")
                .output();
        scene.awaitWhole(all);

        rack.forEach(scene::kill);
        scene.cluster().awaitAgreement(rest.toArray(Integer[]::new));
        scene.watch().awaitProgress();
        scene.start(rack);
        scene.awaitWhole(all);
        removeAdded(scene);
    }

    /** A further node gets a sole replica, and is retired by Kafka's steps: reassign, verify, stop, unregister. */
    static void retireAsInKafka(Scene scene, int neighbour) {
        int added = addBeside(scene, neighbour);
        scene.awaitWhole(withAdded(scene));
        SoleReplica sole = SoleReplica.on(scene, added);
        try (Admin admin = JavaClients.admin(scene.node(neighbour).bootstrap())) {
            assertThatThrownBy(
                            () -> JavaClients.get(admin.unregisterBroker(added).all()))
                    .hasMessageContaining("has the only copy of");
            sole = sole.moveTo(neighbour);
            scene.watch()
                    .await(
                            "node " + added + " is empty",
                            () -> assertThat(moveAway(scene, admin, added)).isEmpty());
            scene.stop(added);
            scene.note("unregister " + added);
            JavaClients.get(admin.unregisterBroker(added).all());
        }
        scene.cluster().dismissLast();
        if (scene.stage().isEased()) {
            LONGER_SILENCE.delete(scene);
        }
        sole.assertKept();
    }

    /** Reassigns the partitions that a node still has to the first nodes, and returns them. */
    private static Set<TopicPartition> moveAway(Scene scene, Admin admin, int node) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> plan = new HashMap<>();
        List<TopicPartition> held = scene.cluster().seenBy(node).partitionsOn(node);
        Set<TopicPartition> moving = JavaClients.get(
                        admin.listPartitionReassignments().reassignments())
                .keySet();
        for (TopicPartition partition :
                held.stream().filter(one -> !moving.contains(one)).toList()) {
            int copies = scene.cluster()
                    .seenBy(node)
                    .partitions()
                    .get(partition)
                    .assigned()
                    .size();
            plan.put(
                    partition,
                    Optional.of(new NewPartitionReassignment(scene.nodes()
                            .subList(0, Math.min(copies, scene.nodes().size())))));
        }
        JavaClients.get(admin.alterPartitionReassignments(plan).all());
        return Set.copyOf(held);
    }

    /** Starts a further node in the rack of this one, and returns its id. */
    private static int addBeside(Scene scene, int neighbour) {
        int added = scene.nodes().size() + 1;
        if (scene.stage().isEased()) {
            LONGER_SILENCE.set(scene);
        }
        scene.note("add " + added);
        // Left to itself the cluster may hand out a higher id, because its oldest member remembers that of an earlier
        // round.
        scene.cluster()
                .join(
                        scene.stage().vacant().getFirst(),
                        own -> scene.stage()
                                .upgraded(added, own)
                                .with("node.id", String.valueOf(added))
                                .with("broker.rack", Stage.rack(neighbour)));
        if (scene.stage().isEased()) {
            // The node's workers start after its ready line, and leave no processor time for a command.
            scene.awaitWhole(withAdded(scene));
        }
        return added;
    }

    private static List<Integer> withAdded(Scene scene) {
        return IntStream.rangeClosed(1, scene.nodes().size() + 1).boxed().toList();
    }

    private static void removeAdded(Scene scene) {
        remove(scene, scene.nodes().size() + 1, scene.nodes());
        scene.cluster().dismissLast();
        if (scene.stage().isEased()) {
            LONGER_SILENCE.delete(scene);
        }
    }

    /** Does what the command says, until the node is gone. */
    private static void remove(Scene scene, int node, List<Integer> left) {
        drain(scene, node, left.get(0));
        scene.stop(node);
        scene.cluster().awaitAgreement(left.toArray(Integer[]::new));
        scene.note("unregister " + node);
        assertThat(decommission(scene, left.get(0), String.valueOf(node)))
                .contains("broker " + node + " is no longer part of the cluster");
    }

    private static void drain(Scene scene, int node, int through) {
        scene.note("decommission " + node);
        assertThat(decommission(scene, through, String.valueOf(node))).contains("is empty: stop its process");
        scene.watch().awaitProgress();
    }

    private static void undo(Scene scene, int node) {
        scene.note("undo");
        assertThat(decommission(scene, node, String.valueOf(node), "--undo")).contains("broker " + node + " stays");
    }

    private static String decommission(Scene scene, int through, String... arguments) {
        String[] words = Stream.concat(Stream.of("cluster", "decommission", "--yes"), Stream.of(arguments))
                .toArray(String[]::new);
        return Ottla.at(scene.node(through).bootstrap(), words).output();
    }
}
