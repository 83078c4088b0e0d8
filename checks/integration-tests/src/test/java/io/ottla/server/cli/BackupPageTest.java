package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/backup.md word by word, and then loses the restored cluster too. */
@Tag("system")
@Tag("part:tier")
class BackupPageTest {
    @TempDir
    Path folder;

    private Path store() {
        return folder.resolve("store");
    }

    private static String section(String title) throws IOException {
        String page = Files.readString(Path.of("../../docs/backup.md")) + "\n## ";
        int start = page.indexOf("\n## " + title + "\n");
        assertThat(start).as(title).isPositive();
        return page.substring(start, page.indexOf("\n## ", start + 1));
    }

    /** The page's settings, with this test's store and a key. */
    private OttlaCluster.Builder nodes(Set<String> without) throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(section("Switch it on")
                .split("```properties|```\n")[2]
                .replace("THE_KEY", "rW3s0n1Yc2p7Hq9kV5mZ8xB4tL6dF0gJ")
                .replace(
                        "s3://bucket/prefix",
                        Files.createDirectories(store()).toUri().toString())));
        assertThat(settings).hasSize(4);
        OttlaCluster.Builder nodes = OttlaCluster.builder().set("offsets.topic.num.partitions", "1");
        settings.stringPropertyNames().stream()
                .filter(name -> !without.contains(name))
                .forEach(name -> nodes.set(name, settings.getProperty(name)));
        return nodes;
    }

    /** Runs the commands that a section shows in blocks. */
    private static String follow(BackupSite site, String title, String clusterId) throws IOException {
        List<String> commands = section(title)
                .lines()
                .filter(line -> line.startsWith("$ ottla tier "))
                .map(line -> line.substring("$ ottla tier ".length())
                        .split("#", -1)[0]
                        .strip()
                        .replace("CLUSTER_ID", clusterId))
                .toList();
        assertThat(commands).as(title).isNotEmpty();
        return commands.stream().map(command -> site.tier(0, command)).collect(Collectors.joining());
    }

    private static String idOf(BackupSite site) throws Exception {
        return site.admin().describeCluster().clusterId().get();
    }

    private static void assertHas(BackupSite site, List<String> orders) throws Exception {
        assertThat(site.read("orders")).isEqualTo(orders);
        assertThat(site.offset("readers", "orders")).isEqualTo(123);
        assertThat(site.admin().describeUserScramCredentials().users().get()).containsExactly("alice");
    }

    @Test
    void doesWhatItSays() throws Exception {
        String lost;
        List<String> orders;
        try (BackupSite site = BackupSite.of(nodes(Set.of()))) {
            lost = idOf(site);
            site.create("orders", 2, Map.of());
            site.send("orders", 2_000);
            site.commit("readers", "orders", 123);
            site.admin()
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "alice", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                    .all()
                    .get();
            site.tier(0, "flush");
            orders = site.read("orders");
            assertThat(follow(site, "See that it is whole", lost))
                    .contains("The backup is whole up to", "compared with the cluster");

            site.delete("orders");
            await().atMost(PATIENCE)
                    .until(() -> files(store(), "").stream()
                            .anyMatch(file -> file.toString().contains("/retired/")));
            follow(site, "Bring back a deleted topic", lost);
            assertHas(site, orders);
            assertThat(site.read("orders-old")).isEqualTo(orders);
            site.tier(0, "flush");

            assertThat(section("A drill")).contains("without `ottla.backup.enable`");
            String drilled;
            try (BackupSite drill = BackupSite.of(nodes(Set.of("ottla.backup.enable")))) {
                drilled = idOf(drill);
                follow(drill, "Restore a lost cluster", lost);
                assertHas(drill, orders);
            }
            Utils.delete(store().resolve(drilled).toFile());
            site.tier(0, "check --records");
        }
        for (int loss = 1; loss <= 2; loss++) {
            try (BackupSite restored = BackupSite.of(nodes(Set.of()))) {
                assertThat(follow(restored, "Restore a lost cluster", lost))
                        .contains("nothing is repeated")
                        .doesNotContain("later records may be lost");
                assertHas(restored, orders);
                restored.send("orders", 10);
                orders = restored.read("orders");
                assertThat(section("Restore a lost cluster"))
                        .contains(
                                "When `ottla tier flush` has succeeded in the new cluster, delete the lost cluster's folder");
                restored.tier(0, "flush");
                Utils.delete(store().resolve(lost).toFile());
                restored.tier(0, "check --records");
                lost = idOf(restored);
            }
        }
    }
}
