package io.ottla.multinode.faults;

import static io.ottla.multinode.faults.StoreActs.tier;
import static io.ottla.multinode.harness.JavaClients.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.streams.FinalWindows;
import io.ottla.multinode.workload.Workload;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/** The oracle {@code restore}. The loads have finished. */
final class Restore {
    private static final int WINDOWS = 30;

    private Restore() {}

    /** A second cluster restores one tiered topic, and the topic's history must hold there too. */
    static void ofTopic(Stage stage, String topic, Workload finished) {
        OttlaProcess old = stage.cluster().node(1);
        tier(old, "flush --topic " + topic);
        NodeSettings settings = stage.withAccessToObjects(NodeSettings.named("restored"))
                .with("offsets.topic.num.partitions", "1")
                .with("transaction.state.log.num.partitions", "1");
        try (OttlaProcess restored = OttlaProcess.start(settings)) {
            tier(restored, "restore --execute --topic " + topic + " --from=" + idOf(old));
            finished.checkMirror(restored.bootstrap(), Optional.empty());
            restored.closeAndForget();
        }
    }

    /** A new cluster takes the place of the stage's, and must have all that it had. One node does, unless a load goes on there. */
    static Inventory ofCluster(Stage stage, List<Loads> loads) {
        OttlaProcess old = stage.cluster().node(1);
        String id = idOf(old);
        try (Admin admin = JavaClients.admin(old.bootstrap())) {
            var kind = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192);
            get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", kind, "secret")))
                    .all());
        }
        FinalWindows.count(old.bootstrap(), 0, WINDOWS);
        Inventory before = Inventory.of(old.bootstrap());
        tier(old, "flush");
        tier(old, "check --records");
        boolean goesOn =
                loads.stream().anyMatch(load -> load == Loads.STREAMS || Loads.ON_UNEQUAL_NODES.contains(load));
        stage.loseCluster(
                goesOn ? stage.nodes().size() : 1,
                () -> assertThat(tier(stage.cluster().node(1), "restore --execute --from=" + id))
                        .contains("nothing is repeated"));
        Inventory after = Inventory.of(stage.cluster().bootstrap());
        after.assertHasAllOf(before);
        FinalWindows.count(stage.cluster().bootstrap(), WINDOWS, 2 * WINDOWS);
        return after;
    }

    private static String idOf(OttlaProcess node) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            return get(admin.describeCluster().clusterId());
        }
    }
}
