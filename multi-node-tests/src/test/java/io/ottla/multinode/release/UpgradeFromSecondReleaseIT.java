package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import io.ottla.multinode.workload.Workload;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes of 0.1.0 are upgraded one by one under load, rolled back, and upgraded for good. */
@Tag("long")
@Tag("part:release")
class UpgradeFromSecondReleaseIT {
    @Test
    void usersAndLinksGoOn() throws IOException {
        NodeSettings old = Upgrade.settings(Version.V0_1_0);
        try (OttlaProcess source = OttlaProcess.start(old.renamed("upgrade-source"));
                ClusterOfProcesses cluster = ClusterOfProcesses.start(3, SecurityData.enable(old))) {
            ReleaseData data = ReleaseData.write(cluster.node(1), 3);
            SecurityData.write(cluster.node(1));
            LinkData link = LinkData.write(cluster.node(1), source.bootstrap());
            try (Workload workload = Upgrade.load(cluster)) {
                Upgrade upgrade = new Upgrade(cluster, workload, Version.V0_1_0, node -> {});
                upgrade.rollForthBackAndForth();
                upgrade.raiseLevelByLevel();
                upgrade.assertTheReleaseIsRefused(3);
                workload.finish();
            }
            assertThat(Ottla.at(cluster.bootstrap(), "cluster", "level").output())
                    .startsWith("ottla.version " + Version.TODAY.level());
            data.assertWhole(cluster.node(2));
            link.assertWhole(cluster.node(2));
            SecurityData.assertWhole(cluster.node(3));
            cluster.closeAndForget();
            source.closeAndForget();
        }
    }
}
