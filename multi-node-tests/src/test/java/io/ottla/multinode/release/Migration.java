package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.FaultyDisk;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;

/** The first starts of today's build on a release's folders. */
final class Migration {
    /** The level to which older clusters migrate. */
    static final int LEVEL = Version.lastRelease().level();

    private Migration() {}

    /**
     * Kills the node at each step: at the journal's takeover, at its first entry, in the opening of a log after the level is committed, and
     * before the folder's mark. A log with notes of level 4 is also killed between the write of the new notes and the deletion of the old.
     * The write of the step's file hangs until the kill.
     */
    static void killAtEachStep(Fixture fixture, NodeSettings settings, String log) {
        Path data = settings.data().orElseThrow();
        String oldNotes = "data/" + log + "/sealed-segments.tmp";
        List<String> steps = new ArrayList<>(List.of("quorum/promise", "quorum/journal.log"));
        steps.addAll(
                Files.exists(data.resolve(oldNotes))
                        ? List.of("data/" + log + "/log-notes", oldNotes)
                        : List.of("data/" + log + "/"));
        steps.add("quorum/reached-level-");
        FaultyDisk disk =
                FaultyDisk.create(1, Folders.fresh(fixture.folder(), "faults")).getFirst();
        disk.fail(data.resolve(steps.getFirst()), FaultyDisk.Fault.WRITES_HANG);
        try (OttlaProcess node = OttlaProcess.launch(disk.under(settings))) {
            for (String step : steps) {
                if (!step.equals(steps.getFirst())) {
                    disk.fail(data.resolve(step), FaultyDisk.Fault.WRITES_HANG);
                    node.relaunch();
                }
                await("a write to " + step)
                        .atMost(ClusterOfProcesses.WITHIN)
                        .until(() -> disk.hasStruck() || !node.isAlive());
                assertThat(node.isAlive())
                        .as("the node runs until %s: %s", step, node.log())
                        .isTrue();
                List<ProcessHandle> workers =
                        ProcessHandle.of(node.pid()).orElseThrow().descendants().toList();
                node.kill9();
                workers.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    /** The cluster has migrated, was not raised beyond that, and keeps no notes under their old names. */
    static void assertDone(OttlaProcess node) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            assertThat(JavaClients.level(admin)).isEqualTo(LEVEL);
        }
        assertThat(Folders.files(node.data().resolve("data")))
                .noneMatch(
                        file -> file.toString().matches(".*(sealed-segments|copied-gaps|unforced-cut|\\.stamp)\\.tmp"));
    }
}
