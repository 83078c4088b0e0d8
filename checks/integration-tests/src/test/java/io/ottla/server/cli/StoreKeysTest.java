package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a key, the store gets no record in clear, and no key that records need is dropped in silence. */
@Tag("system")
@Tag("part:tier")
class StoreKeysTest {
    @TempDir
    Path folder;

    private Path store() {
        return folder.resolve("store");
    }

    private static final String KEY = "rW3s0n1Yc2p7Hq9kV5mZ8xB4tL6dF0gJ";
    private static final String NEXT = "another-key-of-32-characters-or-more";

    @Test
    void tieredRecordsStayReadableThroughAChangeOfTheKey() throws Exception {
        try (BackupSite site = BackupSite.of(BackupSite.nodes(store()).set("ottla.backup.key", KEY))) {
            OttlaCluster cluster = site.cluster();
            TieredTopic events = TieredTopic.create(cluster, site.admin(), "events", List.of(1))
                    .write(0, 3_000, number -> 1_000_000 + number)
                    .flushToStore();
            site.create("gone", 1, Map.of());
            site.send("gone", 10);
            site.tier(0, "flush");
            site.delete("gone");
            cluster.stopBroker(1);

            cluster.reconfigure(1, Map.of("ottla.backup.key", NEXT));
            assertThatThrownBy(() -> cluster.startBroker(1))
                    .hasStackTraceContaining("topic events that are encrypted with a key which this node lacks");
            cluster.reconfigure(1, Map.of("ottla.backup.former.keys", KEY));
            cluster.startBroker(1);

            events.write(3_000, 4_000).flushToStore();
            assertThat(events.readFrom(1_234)).isEqualTo(numbers(1_234, 4_000));
            assertThat(events.offset(OffsetSpec.forTimestamp(1_002_500))).isEqualTo(2_500);
            assertThat(BackupSite.has(store(), "0000007 ") || BackupSite.has(store(), "0003999 "))
                    .isFalse();
            site.tier(0, "undelete --topic gone --execute");
            assertThat(site.read("gone")).hasSize(11);

            try (Stream<Path> manifests = Files.list(events.folderIn(store()).resolve("0/m"))) {
                for (Path manifest : manifests.toList()) {
                    Files.deleteIfExists(manifest);
                }
            }
            cluster.stopBroker(1);
            cluster.startBroker(1);
            site.tier(0, "repair --topic events --execute");
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 4_000));

            events.deleteBefore(3_000);
            site.tier(0, "flush");
            events.write(4_000, 4_010).flushToStore();
            cluster.stopBroker(1);
            cluster.reconfigure(1, Map.of("ottla.backup.former.keys", ""));
            cluster.startBroker(1);
            assertThat(events.readFrom(3_000)).isEqualTo(numbers(3_000, 4_010));
        }
    }

    @Test
    void aCopyInClearGoesOnceTheEncryptedOneIsWhole() throws Exception {
        try (BackupSite site = BackupSite.of(BackupSite.nodes(store()))) {
            site.create("cards", 3, Map.of());
            site.cluster().send("cards", "customer", "4111 1111");
            site.tier(0, "flush");
            assertThat(BackupSite.has(store(), "4111 1111")).isTrue();

            site.cluster().stopBroker(1);
            site.cluster().reconfigure(1, Map.of("ottla.backup.key", KEY));
            site.cluster().startBroker(1);

            await().atMost(PATIENCE).until(() -> !BackupSite.has(store(), "4111 1111"));
            assertThat(site.tier(0, "check --records --topic cards")).contains("ok topic cards");

            site.cluster().stopBroker(1);
            for (String wrong : List.of("", NEXT)) {
                site.cluster().reconfigure(1, Map.of("ottla.backup.key", wrong));
                assertThatThrownBy(() -> site.cluster().startBroker(1))
                        .hasStackTraceContaining("topic cards that are encrypted");
            }
            site.cluster().reconfigure(1, Map.of("ottla.backup.former.keys", KEY));
            site.cluster().startBroker(1);
            site.send("cards", 10);
            site.tier(0, "flush");
            assertThat(BackupSite.has(store(), "4111 1111")).isFalse();
        }
    }
}
