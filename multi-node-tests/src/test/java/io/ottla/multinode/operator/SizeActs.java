package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Ottla;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Acts that change the number of nodes, with {@code ottla cluster decommission}. Replicas and votes follow (safety rules R6, Q6). */
final class SizeActs {
    private static final int ADDED = 4;
    private static final List<Integer> FOUR = List.of(1, 2, 3, ADDED);

    private SizeActs() {}

    /** A node gives up its replicas and its vote, and gets both back. */
    static void decommissionAndUndo(Scene scene) {
        int victim = scene.anyOf(Scene.NODES);
        drain(scene, victim, victim);
        undo(scene, victim);
    }

    /** Three nodes become one, and three again with the same ids. Each of the two returns with its old folders or with empty ones. */
    static void shrinkAndGrow(Scene scene) {
        List<Integer> order = scene.shuffled(Scene.NODES);
        List<Integer> leaving = order.subList(0, 2);
        List<Integer> left = new ArrayList<>(Scene.NODES);
        for (Integer node : leaving) {
            left.remove(node);
            remove(scene, node, left);
        }
        scene.awaitWhole(left);
        for (int node : leaving) {
            if (scene.random().nextBoolean()) {
                scene.note("wipe " + node);
                scene.node(node).wipe();
            }
        }
        scene.start(leaving);
    }

    /** A fourth node joins and takes the replicas and the vote of another. That one is kept after all, and the fourth leaves. */
    static void growAndShrink(Scene scene) {
        int relieved = scene.anyOf(Scene.NODES);
        scene.note("add " + ADDED);
        // Left to itself the cluster may hand out 5, because its oldest member remembers the 4 of an earlier round.
        scene.cluster().join(fourth -> fourth.with("node.id", String.valueOf(ADDED)));
        drain(scene, relieved, ADDED);
        scene.awaitWhole(FOUR);
        assertThat(scene.cluster().voters()).contains(ADDED);
        undo(scene, relieved);
        remove(scene, ADDED, Scene.NODES);
        scene.cluster().dismissLast();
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
        scene.workload().awaitProgress(Scene.SOME);
    }

    private static void undo(Scene scene, int node) {
        scene.note("undo");
        assertThat(decommission(scene, node, String.valueOf(node), "--undo")).contains("broker " + node + " stays");
    }

    private static String decommission(Scene scene, int through, String... arguments) {
        String[] words = Stream.concat(Stream.of("cluster", "decommission"), Stream.of(arguments))
                .toArray(String[]::new);
        return Ottla.at(scene.node(through).bootstrap(), words).output();
    }
}
