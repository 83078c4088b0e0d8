package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.Side.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.clients.ClusterClients;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Java clients that keep running while their address moves from the source to the mirror. */
@Tag("nodes")
@Tag("part:mirror")
class LiveFailoverTest {
    /** The name of the topic, the group and the link. */
    private static final String NAME = "live";

    private static final Map<String, String> MEMBER =
            Map.of("group.id", NAME, "auto.offset.reset", "earliest", "heartbeat.interval.ms", "200");

    @Test
    void aRetriedBatchIsWrittenOnceAndTheGroupContinuesAtItsCommit() throws IOException {
        try (Relay relay = new Relay();
                Side east = behind(relay);
                Side west = new Side();
                ClusterClients clients = ClusterClients.anonymous(relay.address());
                var consumer = clients.consumer("reader", MEMBER)) {
            east.create(NAME);
            west.link(NAME, east);
            var producer = clients.producer("writer", Map.of("enable.idempotence", true));
            Side.write(producer, NAME, "a");
            consumer.subscribe(List.of(NAME));
            assertThat(readUntilCommitted(consumer, west, 1)).containsExactly("a");

            relay.dropResponses();
            var unanswered = producer.send(new ProducerRecord<>(NAME, "b".getBytes(UTF_8)));
            west.awaitRecords(NAME, "0:a", "1:b");
            west.act(NAME, "failover");
            assertThat(unanswered.isDone()).isFalse();
            relay.switchTo(west.cluster.bootstrapServers());

            assertThat(result(unanswered).offset()).isEqualTo(1);
            Side.write(producer, NAME, "c");
            west.awaitRecords(NAME, "0:a", "1:b", "2:c");
            assertThat(readUntilCommitted(consumer, west, 3)).containsExactly("b", "c");
        }
    }

    /** The distinct values read. A member repeats what it has not committed when it joins the other cluster's group. */
    private static Set<String> readUntilCommitted(Consumer<byte[], byte[]> consumer, Side side, long offset) {
        Set<String> values = new LinkedHashSet<>();
        soon(() -> {
            consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(new String(record.value(), UTF_8)));
            consumer.commitSync(Duration.ofSeconds(5));
            var committed = result(side.admin.listConsumerGroupOffsets(NAME).partitionsToOffsetAndMetadata());
            assertThat(committed.values().stream()
                            .map(OffsetAndMetadata::offset)
                            .toList())
                    .containsExactly(offset);
        });
        return values;
    }

    /** A cluster whose second listener is reached only through the relay. */
    private static Side behind(Relay relay) {
        OttlaCluster cluster = SmallClusters.builder()
                .set("listeners", "DIRECT://127.0.0.1:0,RELAYED://127.0.0.1:0")
                .set("advertised.listeners", "DIRECT://127.0.0.1:0,RELAYED://" + relay.address())
                .set("listener.security.protocol.map", "DIRECT:PLAINTEXT,RELAYED:PLAINTEXT")
                .start();
        relay.switchTo(cluster.listener("RELAYED"));
        return new Side(cluster, Map.of(), Optional.empty());
    }
}
