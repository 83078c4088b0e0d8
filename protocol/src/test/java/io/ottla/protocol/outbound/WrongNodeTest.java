package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.outbound.connection.MisdirectedException;
import io.ottla.storage.config.LogConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another broker answers at a node's address. */
class WrongNodeTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path folder;

    @Test
    void aFollowerThatReachesItselfSaysSoAndFindsTheLeaderLater() throws Exception {
        try (ConnectedNodes nodes = cluster("ours")) {
            nodes.advertise(1, nodes.port(2));
            nodes.tellEverybody();
            CompletableFuture<AppendReply> answer = nodes.append(1, "waits", -1);
            awaitStalled(nodes);

            nodes.advertise(1, nodes.port(1));

            assertThat(answer.get(20, TimeUnit.SECONDS)).isInstanceOf(AppendReply.Accepted.class);
            await().until(() -> nodes.stalled(2).isEmpty());
        }
    }

    /** The other cluster has the same topic id, node ids and epochs, so nothing but its id tells it apart. */
    @Test
    void aFollowerNeitherCopiesNorTruncatesByAnotherCluster() throws Exception {
        try (ConnectedNodes nodes = cluster("ours");
                ConnectedNodes theirs = cluster("theirs")) {
            theirs.tell(1);
            theirs.append(1, "foreign", 1).get(20, TimeUnit.SECONDS);
            nodes.tellEverybody();
            nodes.append(1, "a", -1).get(20, TimeUnit.SECONDS);
            nodes.append(1, "b", -1).get(20, TimeUnit.SECONDS);

            nodes.advertise(1, theirs.port(1));
            nodes.closePort(1);

            awaitStalled(nodes);
            assertThat(nodes.records(2)).containsExactly("0@0=a", "1@0=b");
            nodes.openPort(1);
        }
    }

    @Test
    void aRequestIsNotSentToAnotherNode() {
        try (ConnectedNodes nodes = cluster("ours")) {
            nodes.advertise(1, nodes.port(3));
            RemoteHighWatermarks remote = new RemoteHighWatermarks(nodes.context(2, Uptime::ms), nodes.sockets(2));

            assertThatThrownBy(() -> read(remote, 1)).hasCauseInstanceOf(MisdirectedException.class);
        }
    }

    @Test
    void requestsThatOnlyEverReachAFollowerGetANewConnection() throws Exception {
        try (ConnectedNodes nodes = cluster("ours")) {
            AtomicLong clockMs = new AtomicLong();
            RemoteHighWatermarks remote = new RemoteHighWatermarks(nodes.context(2, clockMs::get), nodes.sockets(2));
            assertThat(read(remote, 3)).isEmpty();
            assertThat(read(remote, 3)).isEmpty();
            assertThat(nodes.lost).isEmpty();

            clockMs.addAndGet(ErrorStreak.LIMIT_MS);

            await().ignoreExceptions()
                    .until(() -> nodes.lost.contains(3) || !read(remote, 3).isEmpty());
            assertThat(nodes.lost).containsExactly(3);
        }
    }

    private ConnectedNodes cluster(String id) {
        return new ConnectedNodes(id, folder.resolve(id), LogConfig.DEFAULT, ALL);
    }

    private static Map<TopicPartition, Long> read(RemoteHighWatermarks remote, int node) throws Exception {
        return remote.read(node, Set.of(ORDERS)).toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    private static void awaitStalled(ConnectedNodes nodes) {
        await().untilAsserted(() -> assertThat(nodes.stalled(2)).singleElement().satisfies(stalled -> {
            assertThat(stalled.partition()).isEqualTo(ORDERS);
            assertThat(stalled.leader()).isEqualTo(1);
            assertThat(stalled.reason()).contains("is not node 1 of cluster ours");
        }));
    }
}
