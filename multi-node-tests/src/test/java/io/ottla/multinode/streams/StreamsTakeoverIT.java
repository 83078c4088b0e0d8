package io.ottla.multinode.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.workload.CommittedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One application moves from Kafka's library to Ottla's and back, with the same topics and state directory. */
@Tag("faults")
@Tag("part:streams")
class StreamsTakeoverIT {
    private static final int UNCOUNTED_MAX = 300;
    /** More than can be in flight, so that each stage has to count some words itself. */
    private static final int SOME = 500;

    private static final String SOURCE = "WordCount.java";

    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.of(3);

    @RegisterExtension
    final Peers peers = new Peers();

    private final ClusterOfProcesses cluster = EXTENSION.cluster();

    @Test
    void countsStayExactThroughBothSwapsAndKills() {
        StreamsIT.createTopics(cluster);
        Path state = peers.folder("state");
        Semaphore room = new Semaphore(UNCOUNTED_MAX);
        PeerProcess before = peers.startSource(peers.folder("before"), "kafka-streams", SOURCE, arguments(state));
        LineWriter lines = LineWriter.start(cluster.bootstrap(), "lines", room, 1);
        CommittedReader counts = CommittedReader.start(cluster.bootstrap(), "counts", count -> room.release());
        counts.awaitMore(SOME);
        before.terminate();

        PeerProcess one = peers.startOnOttlaStreams(peers.folder("one"), SOURCE, arguments(state));
        PeerProcess two = peers.startOnOttlaStreams(peers.folder("two"), SOURCE, arguments(state.resolve("two")));
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> one.log().contains("is RUNNING") && two.log().contains("is RUNNING"));
        counts.awaitMore(SOME);
        assertThat(state.resolve("word-count/ottla")).isDirectory();
        two.kill9();
        cluster.node(cluster.controller() % 3 + 1).kill9();
        counts.awaitMore(4 * SOME);
        assertThat(one.isAlive()).isTrue();
        one.terminate();
        awaitEmptyGroup();

        PeerProcess after = peers.startSource(peers.folder("after"), "kafka-streams", SOURCE, arguments(state));
        counts.awaitMore(SOME);
        Map<String, Integer> written = lines.finish();
        counts.awaitTotal(StreamsIT.total(written));
        after.terminate();
        assertThat(StreamsIT.byWord(counts.finish(JavaClients.ends(cluster.bootstrap(), "counts"))))
                .isEqualTo(StreamsIT.oneByOne(written));
    }

    private void awaitEmptyGroup() {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() ->
                            JavaClients.get(admin.describeConsumerGroups(List.of("word-count"))
                                            .all())
                                    .values()
                                    .stream()
                                    .allMatch(group -> group.members().isEmpty()));
        }
    }

    private String[] arguments(Path state) {
        return new String[] {cluster.bootstrap(), state.toString(), "lines", "counts"};
    }
}
