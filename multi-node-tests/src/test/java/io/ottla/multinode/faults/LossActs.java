package io.ottla.multinode.faults;

import io.ottla.multinode.harness.Folders;
import org.apache.kafka.common.TopicPartition;

/** Acts that take data from a node. It gets back what the others have, and cuts none of their replicas (safety rule R9). */
final class LossActs {
    private LossActs() {}

    /** The folders of a replicated partition, internal or not, and of a sole replica are deleted while their node is down. */
    static void removeFolder(Scene scene, int victim) {
        TopicPartition partition = scene.anyOf(
                scene.random().nextBoolean()
                        ? scene.partitionsOn(victim)
                        : scene.viewBefore().partitionsOn(victim));
        SoleReplica sole = SoleReplica.on(scene, victim);
        scene.takeOut(victim);
        remove(scene, victim, partition);
        Folders.delete(sole.folder());
        scene.start(victim);
        sole.acceptLoss();
    }

    /** All nodes stop cleanly, the leader last. It is the last in sync, and comes back without the partition's folder. */
    static void removeFolderOfLastLeader(Scene scene, int victim) {
        TopicPartition partition = scene.anyOf(scene.partitionsOn(victim));
        int leader = scene.cluster().seenBy(1).leader(partition);
        scene.shuffled(scene.others(leader)).forEach(scene::stop);
        scene.stop(leader);
        remove(scene, leader, partition);
        scene.start(scene.shuffled(scene.nodes()));
    }

    /** A node comes back with empty folders. */
    static void replaceDisk(Scene scene, int victim) {
        replace(scene, victim, false);
    }

    /** A node comes back with empty folders at other addresses. */
    static void replaceMachine(Scene scene, int victim) {
        replace(scene, victim, true);
    }

    private static void replace(Scene scene, int victim, boolean elsewhere) {
        SoleReplica sole = SoleReplica.on(scene, victim);
        scene.takeOut(victim);
        scene.note("wipe " + victim);
        scene.node(victim).wipe();
        if (elsewhere) {
            scene.moveAway(victim);
        }
        scene.start(victim);
        sole.acceptLoss();
    }

    /** A node comes back with its logs, but without {@code DATA/quorum}. */
    static void loseJournal(Scene scene, int victim) {
        SoleReplica sole = SoleReplica.on(scene, victim);
        scene.takeOut(victim);
        scene.note("remove the journal of " + victim);
        Folders.delete(scene.node(victim).data().resolve("quorum"));
        scene.start(victim);
        sole.assertKept();
    }

    private static void remove(Scene scene, int node, TopicPartition partition) {
        scene.note("remove " + partition + " of " + node);
        Folders.delete(scene.node(node)
                .folderOf(partition)
                .orElseThrow(() -> new AssertionError("node " + node + " has no folder of " + partition)));
    }
}
