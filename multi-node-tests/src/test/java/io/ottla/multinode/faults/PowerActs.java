package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.FaultyDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;

/** Machines lose power, and with it what their nodes have not fsynced. */
final class PowerActs {
    private PowerActs() {}

    /** The other replicas have what it loses. */
    static Fault one(Scene scene, int victim) {
        scene.kill(victim);
        losePower(scene, victim);
        return new Fault(() -> scene.goOnWithout(victim), scene.node(victim)::relaunch);
    }

    /** The processes of the others are killed too, and return first. The shortened logs must not win (safety rule M13). */
    static void oneAndKillOthers(Scene scene, int victim) {
        scene.shuffled(scene.nodes()).forEach(scene::kill);
        losePower(scene, victim);
        scene.start(scene.others(victim));
        scene.hold(Duration.ofMillis(scene.random().nextInt(3_000)));
        scene.start(victim);
    }

    /** A sole replica that is on its disk moves to the victim, which loses power as soon as the move has ended. */
    static void afterMove(Scene scene, int victim) {
        int source = scene.anyOf(scene.others(victim));
        SoleReplica sole = SoleReplica.on(scene, source);
        FaultyDisk.writeBack(scene.node(source).data());
        SoleReplica moved = sole.moveTo(victim);
        scene.kill(victim);
        losePower(scene, victim);
        scene.start(victim);
        moved.assertKept();
    }

    /** Only what is fsynced before its acknowledgement outlasts this. */
    static void all(Scene scene, int victim) {
        blackOut(scene);
        scene.start(scene.nodes());
    }

    /** The victim stays away, and the others serve without an operator (safety rule M13). */
    static void allAndLoseOne(Scene scene, int victim) {
        for (int node : scene.nodes()) {
            Path list = scene.node(node).data().resolve("quorum/unforced-topics");
            scene.watch()
                    .await(
                            "node " + node + " to have forced the logs that it found at its start",
                            () -> assertThat(list).content().hasLineCount(2));
        }
        blackOut(scene);
        scene.start(scene.others(victim));
        scene.goOnWithout(victim);
        scene.start(victim);
    }

    private static void blackOut(Scene scene) {
        scene.watch().awaitProgress();
        scene.shuffled(scene.nodes()).forEach(scene::kill);
        scene.nodes().forEach(node -> losePower(scene, node));
    }

    private static void losePower(Scene scene, int node) {
        int files = FaultyDisk.losePower(
                scene.node(node).data(), new Random(scene.random().nextLong()));
        scene.note("node " + node + " loses unflushed bytes of " + files + " files");
    }
}
