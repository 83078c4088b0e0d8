package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Each part of the built jar does one thing. This finds what packing has lost: a class, a service file, a page. */
@Tag("smoke")
@Tag("part:cli")
class PartsIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @TempDir
    private Path folder;

    @Test
    void theRegistryStoresASchema() throws IOException {
        Path schema = Files.writeString(folder.resolve("tea.avsc"), "\"string\"");

        Ottla.run("schema", "register", "teas-value", schema.toString(), "--registry", NODE.httpUrl())
                .output();

        assertThat(get("/subjects/teas-value/versions/1/schema")).contains("string");
    }

    @Test
    void theRestProxyShowsAPartitionsOffsets() throws IOException {
        JavaClients.createTopic(NODE.bootstrap(), "orders", 1, Map.of());
        JavaClients.produce(NODE.bootstrap(), "orders", 0, 3);

        assertThat(get("/topics/orders/partitions/0/offsets")).contains("\"end_offset\":3");
    }

    @Test
    void connectRunsAPluginInAWorker() throws IOException {
        Path plugins = Plugins.of(NODE.process());
        String jar = Build.launcher().resolveSibling("server/target/ottla.jar").toString();
        Plugins.buildJar("FaultySource.java", jar, folder.resolve("classes"), plugins.resolve("source.jar"));
        JavaClients.createTopic(NODE.bootstrap(), "copied", 1, Map.of());
        Path settings = Files.writeString(folder.resolve("source.properties"), """
                name=source
                connector.class=faulty.FaultySource
                topic=copied
                fault=none
                trigger=%s
                """.formatted(folder.resolve("absent")));

        Ottla.run("connect", "create", settings.toString(), "--url", NODE.httpUrl())
                .output();

        await().untilAsserted(() -> assertThat(JavaClients.readAll(NODE.bootstrap(), "copied"))
                .anyMatch(record -> record.value().contains("healthy")));
        JavaClients.createTopic(NODE.bootstrap(), "edited", 1, Map.of());
        assertThat(Ottla.run(
                                "connect",
                                "edit",
                                "source",
                                "--file",
                                settings.toString(),
                                "--set",
                                "topic=edited",
                                "--url",
                                NODE.httpUrl())
                        .output())
                .contains("changed topic of connector source");
        await().until(() -> !JavaClients.readAll(NODE.bootstrap(), "edited").isEmpty());
        Ottla.run("connect", "delete", "source", "--url", NODE.httpUrl()).output();
    }

    @Test
    void linksAndStreamsApplicationsAreListed() throws IOException {
        assertThat(Ottla.run("mirror", "link", "list", "--json", "--url", NODE.httpUrl())
                        .output())
                .isEqualToIgnoringWhitespace("[]");
        assertThat(get("/streams/applications")).contains("[]");
    }

    @Test
    void theConsoleServesItsPage() throws IOException {
        assertThat(get("/")).contains("<title>Ottla</title>");
    }

    private static String get(String path) throws IOException {
        var connection = URI.create(NODE.httpUrl() + path).toURL().openConnection();
        connection.setRequestProperty("Accept", path.equals("/") ? "text/html" : "*/*");
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
