package io.ottla.multinode.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.NodeNetwork;
import io.ottla.multinode.harness.NodeView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The Compose file as the real Compose reads it. No container engine is involved. */
@Tag("system")
@Tag("part:packaging")
class ComposeIT {
    private final JsonNode services = Json.parse(ClientProcess.command(
                            "docker-compose",
                            "-f",
                            Build.source("packaging/compose.yaml").toString(),
                            "config",
                            "--format",
                            "json")
                    .output())
            .get("services");

    @Test
    void eachNodeHasItsOwnVolumeAndAdvertisesThePortThatItPublishesOnLoopback() {
        assertThat(services.findValuesAsText("source")).hasSize(3).doesNotHaveDuplicates();
        assertThat(services.findValuesAsText("published")).hasSize(6).doesNotHaveDuplicates();
        assertThat(services.findValuesAsText("host_ip")).hasSize(6).containsOnly("127.0.0.1");
        assertThat(services.findValuesAsText("stop_grace_period")).hasSize(3).containsOnly("2m0s");
        for (JsonNode service : services) {
            JsonNode kafka = service.at("/ports/0");
            assertThat(words(service))
                    .contains(
                            "--insecure",
                            "--data=" + service.at("/volumes/0/target").asText())
                    .anyMatch(word -> word.endsWith(
                            "HOST://0.0.0.0:" + kafka.get("target").asText()))
                    .anyMatch(word -> word.endsWith(
                            "HOST://127.0.0.1:" + kafka.get("published").asText()));
        }
        JsonNode build = services.at("/ottla-1/build");
        assertThat(Path.of(
                        build.get("context").asText(), build.get("dockerfile").asText()))
                .isRegularFile();
    }

    /** Each node has a network namespace, so its addresses and ports are those of the file. */
    @Test
    @Tag("long")
    void itsCommandsFormAHealthyCluster(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        List<Process> nodes = new ArrayList<>();
        try (NodeNetwork network = NodeNetwork.create(3)) {
            Path hosts = Folders.write(
                    dir.resolve("hosts"),
                    IntStream.rangeClosed(1, 3)
                            .mapToObj(node -> network.host(node) + " ottla-" + node + "\n")
                            .collect(Collectors.joining()));
            try {
                for (int node = 1; node <= 3; node++) {
                    String data = dir.resolve("data-" + node).toString();
                    Stream<String> words = words(services.get("ottla-" + node)).stream()
                            .map(word -> word.replace("/var/lib/ottla", data));
                    nodes.add(in(network, node, hosts, words).startLogging(dir.resolve(node + ".log")));
                }
                for (int node = 1; node <= 3; node++) {
                    ClientProcess check = in(
                            network,
                            node,
                            hosts,
                            Json.texts(services.at("/ottla-" + node + "/healthcheck/test")).stream()
                                    .skip(1));
                    await().until(() -> check.run().exitCode() == 0);
                }

                in(network, 1, hosts, Stream.of("ottla", "produce", "orders", "--bootstrap=ottla-1:19092"))
                        .input("tea\n")
                        .output();

                assertThat(in(network, 2, hosts, Stream.of("ottla", "tail", "orders", "--bootstrap=ottla-3:19092"))
                                .output())
                        .isEqualTo("tea\n");
                await().untilAsserted(() -> assertThat(NodeView.of(network.host(1) + ":9092")
                                .partitions()
                                .values())
                        .isNotEmpty()
                        .allMatch(replicas -> replicas.inSync().equals(Set.of(1, 2, 3))));
            } finally {
                nodes.forEach(node -> node.destroyForcibly().onExit().join());
            }
        }
    }

    private static ClientProcess in(NodeNetwork network, int node, Path hosts, Stream<String> words) {
        return Containers.WITHOUT_IMAGE.command(
                Stream.concat(network.inside(node).stream(), words).toList(),
                Map.of("OTTLA_OPTS", "-Djdk.net.hosts.file=" + hosts),
                Map.of());
    }

    private static List<String> words(JsonNode service) {
        return Stream.of(service.get("entrypoint"), service.get("command"))
                .flatMap(words -> Json.texts(words).stream())
                .toList();
    }
}
