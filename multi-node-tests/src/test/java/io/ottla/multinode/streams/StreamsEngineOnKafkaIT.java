package io.ottla.multinode.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import io.ottla.multinode.kafka.OldKafka;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ottla's engine keeps exact counts on Apache Kafka, with both group protocols, while an instance and the broker are killed. */
@Tag("long")
@Tag("part:streams")
class StreamsEngineOnKafkaIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void countsStayExactInAClassicGroup() {
        countThroughKills("classic");
    }

    @Test
    void countsStayExactInAStreamsGroup() {
        countThroughKills("streams");
    }

    /** The surviving instance has no standby copies, so it restores the killed one's counts from the changelog. */
    @Test
    void countsStayExactAfterARestoreOnKafka28() {
        ExactWordCount count = start(OldKafka.start(peers, "2.8.2").bootstrap(), "classic");
        count.killAndRestartInstance();
        count.awaitProgress();
        count.assertExact();
    }

    private ExactWordCount start(String bootstrap, String protocol) {
        JavaClients.createTopic(bootstrap, "lines", 4, Map.of());
        JavaClients.createTopic(bootstrap, "counts", 2, Map.of());
        return new ExactWordCount(
                peers, bootstrap, "group.protocol=" + protocol, "replication.factor=1", "topic.min.insync.replicas=1");
    }

    private void countThroughKills(String protocol) {
        ApacheKafka.Node kafka = ApacheKafka.startNode(peers, "kafka");
        try (Admin admin = JavaClients.admin(kafka.bootstrap())) {
            ExactWordCount count = start(kafka.bootstrap(), protocol);
            assertThat(JavaClients.get(admin.listGroups().all()))
                    .anyMatch(group -> group.groupId().equals("word-count")
                            && group.type().equals(Optional.of(GroupType.parse(protocol))));
            count.killAndRestartInstance();
            kafka.killAndRestart();
            count.awaitProgress();
            count.assertExact();
        }
    }
}
