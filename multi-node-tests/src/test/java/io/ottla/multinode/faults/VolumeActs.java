package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.OttlaProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A node starts while one or both of its volumes are not mounted. Without any it refuses to start; with one it serves what it has.
 * Either way it names the two ways out, and writes nothing to the empty mount points (safety rule R9).
 */
final class VolumeActs {
    private static final String FLAG = "--replaced-log-dir";

    private final Scene scene;
    private final int victim;
    private final OttlaProcess node;
    private final SoleReplica sole;
    private final List<Path> unmounted;

    private VolumeActs(Scene scene, int victim) {
        this.scene = scene;
        this.victim = victim;
        node = scene.node(victim);
        sole = SoleReplica.on(scene, victim);
        unmounted = scene.random().nextBoolean()
                ? node.logDirs()
                : List.of(sole.folder().getParent());
    }

    /** The operator mounts the volumes and starts the node again. Nothing is lost. */
    static void mountLate(Scene scene, int victim) {
        VolumeActs act = new VolumeActs(scene, victim);
        act.startUnmounted();
        scene.note("mount");
        for (Path logDir : act.unmounted) {
            Folders.delete(logDir.getParent());
            Folders.move(act.device(logDir), logDir.getParent());
        }
        scene.start(victim);
        act.sole.assertKept();
    }

    /** The volumes are gone for good, and the operator confirms that. */
    static void replace(Scene scene, int victim) {
        VolumeActs act = new VolumeActs(scene, victim);
        act.startUnmounted();
        List<String> options = new ArrayList<>();
        for (Path logDir : act.unmounted) {
            Folders.delete(act.device(logDir));
            options.addAll(List.of(FLAG, logDir.toString()));
        }
        scene.note("start " + victim + " with " + FLAG);
        act.node.relaunchWith(options);
        act.node.awaitReady();
        act.sole.acceptLoss();
    }

    /** The node has ended when this returns. */
    private void startUnmounted() {
        scene.takeOut(victim);
        // The log directory is missing from the mount point, or somebody has made it there.
        boolean emptyLogDirs = scene.random().nextBoolean();
        scene.note("unmount " + unmounted.size() + " of 2 volumes" + (emptyLogDirs ? ", with empty folders" : ""));
        for (Path logDir : unmounted) {
            Folders.move(logDir.getParent(), device(logDir));
            Folders.make(emptyLogDirs ? logDir : logDir.getParent());
        }
        if (unmounted.size() == node.logDirs().size()) {
            isRefused();
        } else {
            servesWithout(unmounted.get(0));
        }
    }

    private void isRefused() {
        Map<Path, Long> before = Folders.checksums(node.data());
        scene.note("start " + victim + ", which is refused");
        node.relaunch();

        assertThat(node.awaitExit()).as(node.log()).isEqualTo(1);
        assertThat(node.said()).isEmpty();
        assertThat(node.log().lines()).singleElement().satisfies(line -> assertNamesWaysOut(line, unmounted.get(0)));
        assertThat(Folders.checksums(node.data()))
                .as("the folders after a refused start")
                .isEqualTo(before);
    }

    private void servesWithout(Path logDir) {
        Map<Path, Long> before = Folders.checksums(logDir.getParent());
        scene.start(victim);

        node.awaitHealth("ready", 200);
        assertNamesWaysOut(node.log(), logDir);
        sole.assertOffline();
        await("a warning of node " + victim)
                .until(() -> !node.readiness().warnings().isEmpty());
        scene.watch().awaitProgress();
        scene.stop(victim);
        assertThat(Folders.checksums(logDir.getParent()))
                .as("the mount point of %s", logDir)
                .isEqualTo(before);
    }

    private static void assertNamesWaysOut(String said, Path logDir) {
        assertThat(said).contains("mount its volume", FLAG + " " + logDir);
    }

    /** Where the content of a log directory's volume lies while it is not mounted. */
    private Path device(Path logDir) {
        return node.data().resolveSibling("unmounted-" + logDir.getParent().getFileName());
    }
}
