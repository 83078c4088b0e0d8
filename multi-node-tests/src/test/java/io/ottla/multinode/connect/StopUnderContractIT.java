package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node stops while its source connector writes to a topic with a data contract. */
@Tag("system")
@Tag("part:connect")
class StopUnderContractIT {
    private static final int LINES = 200_000;

    @Test
    void theSourceRepeatsAtMostItsLastRecord(@TempDir Path dir) throws IOException {
        NodeSettings settings = NodeSettings.named("stop-under-contract")
                .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter");
        try (OttlaProcess node = OttlaProcess.start(settings)) {
            Plugins.installFileConnectors(Plugins.of(node));
            ConnectClient api = new ConnectClient(node.addresses().http());
            api.expect(
                    200,
                    "POST",
                    "/subjects/numbers/versions",
                    Map.of("schemaType", "JSON", "schema", "{\"type\":\"integer\"}"));
            JavaClients.createTopic(
                    node.bootstrap(), "lines", 1, Map.of("ottla.schema.validation.json.subject", "numbers"));
            FileCopy copy = new FileCopy(node.bootstrap(), "lines", Files.createFile(dir.resolve("lines.txt")));
            List<String> good =
                    IntStream.range(0, LINES).mapToObj(String::valueOf).toList();
            // A refusal needs the registry too.
            copy.append(good.stream()
                    .map(line -> line.endsWith("000") ? "wrong\n" + line : line)
                    .toArray(String[]::new));
            api.create("lines", copy.source("errors.tolerance=all"));
            TopicPartition partition = new TopicPartition("lines", 0);
            await().until(() -> JavaClients.ends(node.bootstrap(), "lines").get(partition) > 2_000);

            assertThat(node.terminate()).isZero();
            node.restart();

            await().atMost(Duration.ofMinutes(3))
                    .until(() -> JavaClients.ends(node.bootstrap(), "lines").get(partition) >= LINES);
            api.stop("lines");
            List<String> stored = copy.values();
            // No poll has shown whether further records share the offset of the last one.
            assertThat(stored.size()).isBetween(LINES, LINES + 1);
            assertThat(Set.copyOf(stored).equals(Set.copyOf(good))).isTrue();
            node.closeAndForget();
        }
    }
}
