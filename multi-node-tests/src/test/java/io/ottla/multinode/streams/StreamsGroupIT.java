package io.ottla.multinode.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both Streams libraries keep exact counts with {@code group.protocol=streams} on Ottla. */
@Tag("long")
@Tag("part:streams")
class StreamsGroupIT {
    private static final String GROUP = "word-count";
    private static final String[] SETTINGS = {
        "group.protocol=streams", "replication.factor=1", "topic.min.insync.replicas=1"
    };
    private static final NodeSettings NODE = NodeSettings.named("StreamsGroupIT")
            .with("group.streams.min.session.timeout.ms", "10000")
            .with("group.streams.session.timeout.ms", "10000")
            .with("group.streams.num.standby.replicas", "1");

    @RegisterExtension
    final Peers peers = new Peers();

    @ParameterizedTest(name = "with the library of Ottla: {0}")
    @ValueSource(booleans = {false, true})
    void countsStayExactWithStandbysWhileAnInstanceAndTheBrokerAreKilled(boolean ottla) {
        try (OttlaProcess node = OttlaProcess.start(NODE);
                Admin admin = JavaClients.admin(node.bootstrap())) {
            ExactWordCount count = start(node, ottla);
            awaitEvenTasks(admin);

            count.killAndRestartInstance();
            awaitEvenTasks(admin);
            node.kill9();
            node.restart();
            count.awaitProgress();

            count.assertExact();
            node.closeAndForget();
        }
    }

    @Test
    void kafkasLibraryLearnsWhyItsTopicsCannotBeCreated() {
        try (OttlaProcess node = OttlaProcess.start(NODE)) {
            JavaClients.createTopic(node.bootstrap(), "lines", 4, Map.of());
            Path dir = peers.folder("three-replicas");

            PeerProcess instance = peers.startSource(
                    dir,
                    "kafka-streams",
                    "WordCount.java",
                    node.bootstrap(),
                    dir.resolve("state").toString(),
                    "lines",
                    "counts",
                    "group.protocol=streams");

            await().atMost(ClusterOfProcesses.WITHIN)
                    .untilAsserted(() -> assertThat(instance.log())
                            .contains("These cannot be created")
                            .containsIgnoringCase("replication factor"));
            node.closeAndForget();
        }
    }

    private ExactWordCount start(OttlaProcess node, boolean ottla) {
        JavaClients.createTopic(node.bootstrap(), "lines", 4, Map.of());
        JavaClients.createTopic(node.bootstrap(), "counts", 2, Map.of());
        return new ExactWordCount(peers, ottla, node.bootstrap(), SETTINGS);
    }

    /** Each of the two members runs four of the eight tasks, and has standbys of the other's two stateful ones. */
    private static void awaitEvenTasks(Admin admin) {
        await().atMost(ClusterOfProcesses.WITHIN).untilAsserted(() -> {
            var group = JavaClients.get(
                            admin.describeStreamsGroups(List.of(GROUP)).all())
                    .get(GROUP);
            assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(group.members())
                    .map(member -> count(member.assignment().activeTasks()))
                    .containsExactly(4, 4);
            assertThat(group.members())
                    .map(member -> count(member.assignment().standbyTasks()))
                    .containsExactly(2, 2);
        });
    }

    private static int count(List<StreamsGroupMemberAssignment.TaskIds> tasks) {
        return tasks.stream().mapToInt(ids -> ids.partitions().size()).sum();
    }
}
