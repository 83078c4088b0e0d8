package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeView;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.EligibleLeadersNotAvailableException;

/**
 * A topic with its only replica on the node that an act is about. No other node can hide what became of its log: it keeps all its
 * records, or has no leader until the operator accepts the loss. Each of the two checks deletes the topic.
 */
final class SoleReplica {
    private static final int RECORDS = 100;

    private final Scene scene;
    private final int node;
    private final TopicPartition partition;

    private SoleReplica(Scene scene, int node, String topic) {
        this.scene = scene;
        this.node = node;
        this.partition = new TopicPartition(topic, 0);
    }

    /** Creates the topic on this node, and writes to it. */
    static SoleReplica on(Scene scene, int node) {
        SoleReplica sole = new SoleReplica(scene, node, scene.createTopic("sole", List.of(node), Map.of()));
        JavaClients.produce(sole.bootstrap(), sole.partition.topic(), 0, RECORDS);
        if (scene.stage().hasBackup()) {
            StoreActs.tier(scene.node(node), "flush --topic " + sole.partition.topic());
        }
        return sole;
    }

    /** Waits until the replica is on another node. */
    SoleReplica moveTo(int target) {
        scene.note("move " + partition + " from " + node + " to " + target);
        try (Admin admin = JavaClients.admin(bootstrap())) {
            JavaClients.get(admin.alterPartitionReassignments(
                            Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(target)))))
                    .all());
        }
        scene.watch()
                .await(
                        "the end of the move",
                        () -> assertThat(scene.cluster().holders(partition.topic()))
                                .containsOnly(target));
        return new SoleReplica(scene, target, partition.topic());
    }

    TopicPartition partition() {
        return partition;
    }

    /** The folder of its log. */
    Path folder() {
        return scene.node(node).folderOf(partition).orElseThrow();
    }

    /** Its node serves without the log, and must not lead with an empty one. */
    void assertOffline() {
        NodeView view = await().until(
                        () -> scene.cluster().seenBy(node),
                        seen -> seen.brokers().contains(node));
        assertThat(view.partitions()).containsKey(partition);
        assertThat(view.leader(partition))
                .as("leader of %s without its log", partition)
                .isEqualTo(-1);
    }

    /** Its node has the log again. */
    void assertKept() {
        assertReadable();
        scene.deleteTopic(partition.topic());
    }

    void assertReadable() {
        scene.awaitLeader(partition, node);
        assertThat(JavaClients.readAll(bootstrap(), partition.topic()))
                .as("records of %s", partition)
                .hasSize(RECORDS);
    }

    /** Its log is gone for good. The unclean election of docs/clusters.md fills it from the backup, or lets it begin anew. */
    void acceptLoss() {
        assertOffline();
        scene.note("elect an unclean leader of " + partition);
        try (Admin admin = JavaClients.admin(bootstrap())) {
            // On a busy machine the node may be fenced just now.
            await("an unclean election of " + partition)
                    .ignoreExceptionsInstanceOf(EligibleLeadersNotAvailableException.class)
                    .untilAsserted(() -> JavaClients.get(admin.electLeaders(ElectionType.UNCLEAN, Set.of(partition))
                            .all()));
        }
        scene.awaitLeader(partition, node);
        JavaClients.produce(bootstrap(), partition.topic(), 0, 1);
        assertThat(JavaClients.ends(bootstrap(), partition.topic()))
                .containsEntry(partition, scene.stage().hasBackup() ? RECORDS + 1L : 1L);
        scene.deleteTopic(partition.topic());
    }

    private String bootstrap() {
        return scene.cluster().bootstrap();
    }
}
