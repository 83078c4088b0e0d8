package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.server.Node;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An address is not an identity (safety rule M9). */
@Tag("faults")
@Tag("part:cluster")
class ChangedAddressesTest {
    @TempDir
    Path root;

    @Test
    void anotherClusterAtADeadNodesAddressChangesNothingInEither() throws Exception {
        try (OperatedNodes ours = new OperatedNodes(root.resolve("ours"), 3);
                OperatedNodes theirs = new OperatedNodes(root.resolve("theirs"), 1)) {
            ours.start(1, 2, 3);
            ours.fill(2, 1, 2, 3);
            // Each restart of all nodes begins a higher controller epoch than the other cluster will have.
            ours.stop(1, 2, 3);
            ours.start(1, 2, 3);
            ours.awaitWhole(3, 100);
            ours.kill(3);
            ours.awaitWhole(2, 100);

            theirs.takePorts(1, ours.options(3));
            theirs.change(1, own -> own.withJoin(JoinOptions.ALONE));
            theirs.start(1);

            await().during(Duration.ofSeconds(2))
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> ours.partition().isr().size() == 2);
            theirs.fill(1, 1);
            try (Admin admin = theirs.admin()) {
                admin.createTopics(List.of(new NewTopic("theirs", 1, (short) 1)))
                        .all()
                        .get();
                assertThat(admin.listTopics().names().get()).containsOnly(OperatedNodes.TOPIC, "theirs");
            }
            ours.stop(1, 2);
            ours.start(1, 2);
            ours.awaitWhole(2, 100);
        }
    }

    @Test
    void allNodesComeBackAtNewAddressesAndAtEachOthers() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            nodes.fill(2, 1, 2, 3);
            nodes.stop(1, 2, 3);

            nodes.moveAll();
            nodes.start(1, 2, 3);
            nodes.awaitWhole(3, 100);
            nodes.stop(1, 2, 3);

            nodes.swap(1, 2);
            nodes.start(1, 2);
            nodes.start(3);
            nodes.awaitWhole(3, 100);
            nodes.awaitVoters(1, 2, 3);
        }
    }

    @Test
    void aReplacementTakesTheIdAtAnotherAddressAndTheOwnerIsRefusedAfterThat() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 3)) {
            nodes.start(1, 2, 3);
            nodes.fill(2, 1, 2, 3);
            NodeOptions owner = nodes.options(3);
            nodes.stop(3);

            Path ownersData = nodes.takeAway(nodes.data(3));
            nodes.move(3);
            nodes.start(3);
            nodes.awaitWhole(3, 100);
            nodes.awaitVoters(1, 2, 3);

            Map<Path, Integer> before = OperatedNodes.contents(ownersData);
            NodeOptions returning = new NodeOptions(
                    owner.mode(),
                    ownersData,
                    owner.kafka(),
                    owner.http(),
                    owner.akka(),
                    owner.join(),
                    owner.settings());
            assertThatThrownBy(() -> Node.start(returning).close()).hasMessageContaining("was replaced");
            assertThat(OperatedNodes.contents(ownersData)).isEqualTo(before);
        }
    }
}
