package io.ottla.multinode.release;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Version;
import io.ottla.multinode.workload.Workload;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes of commit 7cf9837 are upgraded one by one under load, rolled back, and upgraded for good. */
@Tag("long")
@Tag("part:release")
class UpgradeFromFirstReleaseIT {
    @Test
    void recordsAndSchemasGoOn() {
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(3, Upgrade.settings(Version.PREVIEW))) {
            ReleaseData data = ReleaseData.write(cluster.node(1), 3);
            try (Workload workload = Upgrade.load(cluster)) {
                Upgrade upgrade = new Upgrade(cluster, workload, Version.PREVIEW, node -> {});
                upgrade.rollForthBackAndForth();
                upgrade.raiseLevelByLevel();
                workload.finish();
            }
            data.assertWhole(cluster.node(2));
            cluster.closeAndForget();
        }
    }
}
