package io.ottla.multinode.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.Awaitility;

/** The bootstrap servers of a flow's clusters. The source has the alias {@code east}. */
record ClusterPair(String source, String target) {
    static final String TOPIC = "orders";
    static final String COPY = "east.orders";

    /** Starts {@code ottla mirror run}. Overrides have the form NAME=VALUE. */
    PeerProcess startFlow(Peers peers, String... overrides) {
        Path dir = peers.folder("flow");
        Path file = MirrorMaker.file(dir, "east", source, target, overrides);
        return peers.startOttla(dir, "mirror", "run", file.toString());
    }

    /** Waits until the copy has grown by 500 offsets. */
    void awaitProgress() {
        awaitTopic();
        long goal = copiedOffsets() + 500;
        Awaitility.await("the growth of the copy").until(() -> copiedOffsets() >= goal);
    }

    /** Waits until each partition of the copy has exactly the committed records of the source, in their order. */
    void awaitExactCopy() {
        awaitTopic();
        Map<Integer, List<String>> originals = records(source, TOPIC);
        assertThat(originals).isNotEmpty();
        Awaitility.await().untilAsserted(() -> assertThat(records(target, COPY)).isEqualTo(originals));
    }

    /** A consumer that came earlier would create the topic in the flow's place. */
    private void awaitTopic() {
        try (Admin admin = JavaClients.admin(target)) {
            Awaitility.await("topic " + COPY)
                    .until(() -> JavaClients.get(admin.listTopics().names()).contains(COPY));
        }
    }

    private long copiedOffsets() {
        return JavaClients.ends(target, COPY).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static Map<Integer, List<String>> records(String bootstrap, String topic) {
        return JavaClients.readAll(bootstrap, topic).stream()
                .collect(Collectors.groupingBy(
                        ConsumerRecord::partition, Collectors.mapping(ClusterPair::text, Collectors.toList())));
    }

    private static String text(ConsumerRecord<String, String> record) {
        return record.timestamp() + " " + record.key() + " " + record.value();
    }
}
