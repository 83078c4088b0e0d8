package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Chromium;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Operates a real connector, link and stream application from the console. The script checks their states. */
@Tag("long")
@Tag("part:connect")
class ConsoleServicesIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    static final NodeExtension EAST = NodeExtension.with(settings -> settings.renamed("console-east"));

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void pausesAConnectorAndALinkAndStopsAnApplication() throws IOException {
        String chromium = Chromium.require();
        createConnector();
        PeerProcess application = startApplication();
        createLink();
        await("a cluster without problems").atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            assertThat(Ottla.run("streams", "list", "--url", NODE.httpUrl())
                            .run()
                            .out())
                    .contains("RUNNING");
            assertThat(Ottla.run("cluster", "health", "--url", NODE.httpUrl())
                            .run()
                            .out())
                    .contains("Nothing is wrong.");
        });
        String output = Clients.javaScript("console/real-services.js", NODE.httpUrl())
                .environment("CHROMIUM", chromium)
                .within(Duration.ofMinutes(5))
                .output();
        assertThat(output).contains("The tour is complete");
        await("the end of the application").atMost(Duration.ofMinutes(1)).until(() -> !application.isAlive());
    }

    private void createConnector() throws IOException {
        Plugins.installFileConnectors(Plugins.of(NODE.process()));
        FileCopy copy = FileCopy.create(NODE.bootstrap(), "lines", peers.folder("lines"));
        copy.append("a");
        new ConnectClient(NODE.process().addresses().http()).create("file-source", copy.source());
    }

    private static void createLink() {
        JavaClients.createTopic(EAST.bootstrap(), "orders", 1, Map.of());
        Ottla.run(
                        "mirror",
                        "link",
                        "create",
                        "east",
                        "--url",
                        NODE.httpUrl(),
                        "--source",
                        EAST.bootstrap(),
                        "--topics",
                        "orders")
                .output();
    }

    private PeerProcess startApplication() {
        JavaClients.createTopic(NODE.bootstrap(), "keys", 1, Map.of());
        Path folder = peers.folder("key-count");
        String classPath = Plugins.files("kafka-streams", ".jar").stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        Plugins.buildJar("KeyCount.java", classPath, peers.folder("classes"), folder.resolve("app.jar"));
        String data = NODE.process().data().toAbsolutePath().toString();
        return peers.startOttla(
                folder,
                "streams",
                "run",
                "app.jar",
                "--class",
                "KeyCount",
                "--data",
                data,
                "--set",
                "bootstrap.servers=" + NODE.bootstrap(),
                "--",
                "key-count");
    }
}
