package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group with members takes no offsets, and would begin at the end of a topic that comes back. */
@Tag("system")
@Tag("part:tier")
class UndeleteBesideConsumersTest {
    @Test
    void aRunningGroupSkipsNothingUnasked(@TempDir Path store) throws Exception {
        try (BackupSite site = BackupSite.of(BackupSite.nodes(store))) {
            site.create("payments", 1, Map.of());
            for (String topic : List.of("orders", "clicks")) {
                site.create(topic, 1, Map.of());
                site.send(topic, 10);
                site.commit("running", topic, 4);
                site.commit("idle", topic, 7);
            }
            site.tier(0, "flush");
            site.delete("orders");
            site.delete("clicks");
            await().atMost(PATIENCE)
                    .until(() -> files(store, "").stream()
                                    .filter(file -> file.toString().contains("/retired/DELETED"))
                                    .count()
                            == 2);
            try (Consumer<String, String> member = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", site.cluster().bootstrapServers(), "group.id", "running"),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                member.subscribe(List.of("payments"));
                await().atMost(PATIENCE).pollInSameThread().until(() -> {
                    member.poll(Duration.ofMillis(50));
                    return !member.assignment().isEmpty();
                });

                assertThat(site.tier(1, "undelete --topic orders")).contains("failed group running: it has members");
                site.tier(1, "undelete --topic orders --execute");
                assertThat(site.admin().listTopics().names().get()).doesNotContain("orders");

                assertThat(site.tier(0, "undelete --topic orders --as orders-old --execute"))
                        .contains("group running: it has members, so it gets no offsets");
                assertThat(site.offset("idle", "orders-old")).isEqualTo(7);
                assertThat(site.tier(0, "undelete --topic clicks --accept-loss --execute"))
                        .contains("group running: it has members, so it gets no offsets");
                assertThat(site.offset("idle", "clicks")).isEqualTo(7);
            }
            site.tier(0, "undelete --topic orders --execute");
            assertThat(site.offset("running", "orders")).isEqualTo(4);
            site.tier(0, "undelete --topic orders --as orders-old --execute");
            assertThat(site.offset("running", "orders-old")).isEqualTo(4);
        }
    }
}
