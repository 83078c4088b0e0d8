package io.ottla.multinode.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code ottla streams run} with a jar that Spring Boot's Maven plugin has built. */
@Tag("long")
@Tag("part:streams")
class StreamsSpringBootIT {
    private static final Duration LIMIT = Duration.ofSeconds(120);

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    @Timeout(600)
    void wordCountSurvivesAKillAndEndsAfterAFailure() throws IOException {
        Path project = build();
        Path data = NODE.process().data().toAbsolutePath();
        JavaClients.createTopic(NODE.bootstrap(), "lines", 1, Map.of());
        PeerProcess app = peers.startOttla(
                project,
                "streams",
                "run",
                "target/words-1.jar",
                "--data",
                data.toString(),
                "--set",
                "state.dir=state",
                "--set",
                "processing.guarantee=exactly_once_v2",
                "--",
                "--spring.application.name=words",
                "--spring.main.keep-alive=true",
                "--spring.kafka.bootstrap-servers=" + NODE.bootstrap());
        try (var producer = JavaClients.producer(NODE.bootstrap(), Map.of())) {
            producer.send(new ProducerRecord<>("lines", "to be or not to be"));
            awaitCount(2);
            app.kill9();
            app.restart();
            producer.send(new ProducerRecord<>("lines", "let it be"));
            awaitCount(3);
            producer.send(new ProducerRecord<>("lines", null));
        }
        Awaitility.await("the end of the failed process").atMost(LIMIT).until(() -> !app.isAlive());
        assertThat(app.log()).contains("NullPointerException", "Words.java:");
        assertThat(data.resolve("streams")).isEmptyDirectory();
    }

    private static void awaitCount(int count) {
        URI query = URI.create(NODE.httpUrl() + "/streams/applications/words/stores/counts?key=be");
        Awaitility.await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            try (InputStream answer = query.toURL().openStream()) {
                assertThat(new String(answer.readAllBytes(), UTF_8)).contains("\"value\":" + count + ",");
            }
        });
    }

    private Path build() throws IOException {
        Path project = peers.folder("spring-streams");
        Path sources = Build.peerSources().resolve("spring-streams");
        Path pom = Files.copy(sources.resolve("pom.xml"), project.resolve("pom.xml"));
        Files.copy(
                sources.resolve("Words.java"),
                Files.createDirectories(project.resolve("src/main/java/example"))
                        .resolve("Words.java"));
        ClientProcess.Result result = ClientProcess.command("mvn", "-B", "-q", "-f", pom.toString(), "package")
                .within(Duration.ofMinutes(5))
                .run();
        assertThat(result.exitCode()).as(result.story()).isZero();
        return project;
    }
}
