package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Acts that follow docs/runbooks/recovery.md while the clients keep running (safety rule D1). */
final class DisasterActs {

    private DisasterActs() {}

    /** All nodes but one voter fall silent. That one recovers the journal, and the others boot again with their old ones. */
    static void recoverJournal(Scene scene, int victim) {
        int survivor = voterNear(scene, victim);
        silenceAllBut(scene, survivor);
        scene.stop(survivor);
        goOnFrom(scene, survivor);
    }

    static void silenceAllBut(Scene scene, int survivor) {
        List<Integer> lost = scene.others(survivor);
        scene.note("silence " + lost);
        lost.forEach(number -> scene.node(number).sigstop());
    }

    /** Recovers the journal of a stopped voter. Then the silent machines boot again. */
    private static void goOnFrom(Scene scene, int survivor) {
        List<Integer> lost = scene.others(survivor);
        recover(scene, survivor);
        lost.forEach(scene::kill);
        scene.start(lost);
    }

    /**
     * Like {@link #goOnFrom}, for a voter that has missed a change. The other voters refuse to join until their operator gives their
     * newer metadata up.
     */
    static void goBackTo(Scene scene, int survivor, List<Integer> voters) {
        List<Integer> lost = scene.others(survivor);
        recover(scene, survivor);
        lost.forEach(scene::kill);
        for (int number : lost) {
            if (voters.contains(number)) {
                OttlaProcess voter = scene.node(number);
                scene.note("start " + number + ", and give its journal up");
                voter.relaunch();
                assertThat(voter.awaitExit()).isEqualTo(1);
                assertThat(voter.log()).contains("this node has newer metadata");
                Folders.delete(voter.data().resolve("quorum"));
            }
        }
        scene.start(lost);
    }

    /** All nodes stop, and are backed up. Their folders are replaced by the copies. */
    static void restoreBackup(Scene scene, int victim) {
        List<Integer> voters = List.copyOf(scene.cluster().voters());
        scene.nodes().forEach(number -> scene.node(number).sigterm());
        scene.nodes().forEach(scene::awaitCleanExit);
        scene.note("restore a backup");
        for (int number : scene.nodes()) {
            Path data = scene.node(number).data();
            Path backup = data.resolveSibling("backup");
            Folders.copy(data, backup);
            scene.node(number).wipe();
            Folders.move(backup, data);
        }
        int newest = Collections.max(voters, Comparator.comparingLong(voter -> position(scene, voter)));
        recover(scene, newest);
        scene.start(scene.others(newest));
    }

    /** Orders journals by their last epoch, and then by their last entry. */
    private static long position(Scene scene, int voter) {
        Matcher last = Pattern.compile("last entry (\\d+) of epoch (\\d+)")
                .matcher(Ottla.run(
                                "cluster",
                                "recover",
                                "--data",
                                scene.node(voter).data().toString())
                        .output());
        assertThat(last.find()).isTrue();
        return (Long.parseLong(last.group(2)) << Integer.SIZE) + Long.parseLong(last.group(1));
    }

    static int voterNear(Scene scene, int victim) {
        List<Integer> voters = List.copyOf(scene.cluster().voters());
        return voters.contains(victim) ? victim : scene.anyOf(voters);
    }

    private static void recover(Scene scene, int voter) {
        scene.note("recover the journal of " + voter);
        assertThat(Ottla.run(
                                "cluster",
                                "recover",
                                "--data",
                                scene.node(voter).data().toString(),
                                "--execute")
                        .output())
                .contains("voters [");
        scene.start(voter);
    }
}
