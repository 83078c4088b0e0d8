package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers have three voters, whatever an operator did before (safety rule Q6). */
@Tag("faults")
@Tag("part:cluster")
class VotersTest {
    @TempDir
    Path root;

    @Test
    void aDecommissionThatIsUndoneGivesTheVoteBackAndCanBeRepeated() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);

            for (int round = 0; round < 2; round++) {
                decommission(nodes, "2,3");
                nodes.awaitVoters(1);
                for (int call = 0; call < 5; call++) {
                    assertThat(nodes.quorum().observers())
                            .extracting(QuorumInfo.ReplicaState::replicaId)
                            .containsExactlyInAnyOrder(2, 3);
                }

                decommission(nodes, "");
                nodes.awaitVoters(1, 2, 3);
            }
        }
    }

    private static void decommission(OperatedNodes nodes, String ids) throws Exception {
        AlterConfigOp change = new AlterConfigOp(
                new ConfigEntry("ottla.decommission.brokers", ids),
                ids.isEmpty() ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        try (Admin admin = nodes.admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                    .all()
                    .get();
        }
    }
}
