package io.ottla.integration.tier;

import static io.ottla.integration.tier.TieredTopic.files;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of the cache and of a directory store, on a machine that others use too. */
@Tag("nodes")
@Tag("part:tier")
class TierFilesTest {
    @Test
    void nodesWithOneCacheFolderServeTheirOwnRecordsAndShowOtherUsersNone(@TempDir Path folder) throws Exception {
        Path store = Files.createDirectory(folder.resolve("store"));
        Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path cache = folder.resolve("cache");
        try (OttlaCluster cluster = TieredTopic.nodesWithStore(store)
                        .brokers(2)
                        .set("ottla.tier.cache.dir", cache.toString())
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            TieredTopic pay = TieredTopic.create(cluster, admin, "pay", List.of(1))
                    .write(0, 100)
                    .flushToStore();
            TieredTopic logs = TieredTopic.create(cluster, admin, "logs", List.of(2))
                    .write(500, 600)
                    .flushToStore();

            assertThat(pay.readFrom(0)).isEqualTo(numbers(0, 100));
            assertThat(logs.readFrom(0)).isEqualTo(numbers(500, 600));
            assertThat(pay.readFrom(0)).isEqualTo(numbers(0, 100));

            cluster.stopBroker(2);
            cluster.startBroker(2);
            assertThat(logs.readFrom(0)).isEqualTo(numbers(500, 600));
            assertThat(files(cache, ".loaded"))
                    .as("a start empties only the node's own part")
                    .hasSize(2);
            for (Path top : List.of(cache, pay.folderIn(store).getParent())) {
                assertThat(mode(top)).isEqualTo("rwx------");
            }
            assertThat(files(cache, ".loaded"))
                    .allSatisfy(file -> assertThat(mode(file)).isEqualTo("rw-------"));
            assertThat(files(store, ".log"))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(mode(file)).isEqualTo("rw-------"));
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
