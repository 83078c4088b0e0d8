package io.ottla.integration.tier;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A queue's records lie in a store that does not answer. A named pipe in the place of their object makes its reader wait. */
@Tag("system")
@Tag("part:queues")
@EnabledOnOs(OS.LINUX)
class HungStoreQueueTest {
    @Test
    void anEmptyAnswerSaysThatRecordsAreLoading(@TempDir Path store) throws Exception {
        try (OttlaCluster cluster = TieredTopic.nodesWithStore(store).start();
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()))) {
            TieredTopic topic = TieredTopic.create(cluster, admin, "jobs", List.of(1))
                    .write(0, 100)
                    .flushToStore();
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(earliest)))
                    .all()
                    .get();
            Path object = largestFile(topic.folderIn(store));
            Files.delete(object);
            assertThat(new ProcessBuilder("mkfifo", object.toString()).start().waitFor())
                    .isZero();
            HttpRequest lease = HttpRequest.newBuilder(URI.create(cluster.httpUrl() + "/v3/clusters/"
                            + admin.describeCluster().clusterId().get()
                            + "/share-groups/workers/topics/jobs/records?timeout_ms=500"))
                    .build();
            HttpClient client = HttpClient.newHttpClient();
            try {
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(client.send(lease, HttpResponse.BodyHandlers.ofString())
                                        .body())
                                .contains("\"loading\""));
            } finally {
                // This ends the wait.
                try (var writer = new RandomAccessFile(object.toFile(), "rw")) {
                    Files.delete(object);
                    writer.write(0);
                }
            }
        }
    }

    private static Path largestFile(Path folder) throws Exception {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }
}
