package io.ottla.multinode.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code ottla streams} with an application compiled against Kafka's library, in three kinds of jar. */
@Tag("long")
@Tag("part:streams")
class StreamsRunIT {
    private static final String MAIN = "KeyCount";
    private static final Duration LIMIT = Duration.ofSeconds(120);

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void plainShadedAndSpringBootJarsRunOnOurEngine() throws IOException {
        JavaClients.createTopic(NODE.bootstrap(), "keys", 1, Map.of());
        try (var producer = JavaClients.producer(NODE.bootstrap(), Map.of())) {
            producer.send(new ProducerRecord<>("keys", "a", ""));
        }
        Path original = peerJar("kafka-streams");
        byte[] main = compile(original);
        Map<String, byte[]> shaded = new HashMap<>(Map.of(MAIN + ".class", main));
        try (JarFile jar = new JarFile(original.toFile())) {
            for (JarEntry entry : jar.stream()
                    .filter(each -> each.getName().endsWith(".class"))
                    .toList()) {
                shaded.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
            }
        }
        PeerProcess plain = run("plain", "", Map.of(MAIN + ".class", main), "--class", MAIN);
        run("shaded", "Main-Class: " + MAIN, shaded);
        run(
                "boot",
                "Main-Class: org.springframework.boot.loader.launch.JarLauncher\nStart-Class: " + MAIN,
                Map.of(
                        "BOOT-INF/classes/" + MAIN + ".class",
                        main,
                        "BOOT-INF/lib/kafka-streams.jar",
                        Files.readAllBytes(original)));

        for (String id : List.of("plain", "shaded", "boot")) {
            URL query = URI.create(NODE.httpUrl() + "/streams/applications/" + id + "/stores/counts?key=a")
                    .toURL();
            Awaitility.await(id).atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
                try (InputStream answer = query.openStream()) {
                    assertThat(new ObjectMapper()
                                    .readTree(answer)
                                    .at("/entries/0/value")
                                    .asLong())
                            .isPositive();
                }
            });
        }
        awaitOutput(List.of("plain", "shaded", "boot"), "streams", "list", "--url", NODE.httpUrl());
        awaitOutput(List.of("0_0", "counts"), "streams", "describe", "boot", "--url", NODE.httpUrl());
        peers.startOttla(peers.folder("stop"), "streams", "stop", "plain", "--url", NODE.httpUrl());
        Awaitility.await("the end of the process").atMost(LIMIT).until(() -> !plain.isAlive());
    }

    private static void awaitOutput(List<String> expected, String... words) {
        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(Ottla.run(words).run().out()).contains(expected));
    }

    private static Path peerJar(String name) throws IOException {
        try (var found = Files.newDirectoryStream(Build.peerJars("kafka-streams"), name + "*.jar")) {
            return found.iterator().next();
        }
    }

    private byte[] compile(Path original) throws IOException {
        Path classes = peers.folder("classes");
        String classPath = original + File.pathSeparator + peerJar("kafka-clients");
        String source = Build.peerSources().resolve(MAIN + ".java").toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", classPath, "-d", classes.toString(), source))
                .isZero();
        return Files.readAllBytes(classes.resolve(MAIN + ".class"));
    }

    private PeerProcess run(String id, String manifest, Map<String, byte[]> entries, String... options)
            throws IOException {
        Path dir = peers.folder(id);
        try (var jar = new JarOutputStream(Files.newOutputStream(dir.resolve("app.jar")))) {
            jar.putNextEntry(new JarEntry(JarFile.MANIFEST_NAME));
            jar.write(("Manifest-Version: 1.0\n" + manifest + "\n").getBytes(UTF_8));
            for (var entry : entries.entrySet()) {
                jar.putNextEntry(new JarEntry(entry.getKey()));
                jar.write(entry.getValue());
            }
        }
        List<String> words = new ArrayList<>(List.of("streams", "run", "app.jar"));
        Collections.addAll(words, options);
        Collections.addAll(
                words, "--data", NODE.process().data().toAbsolutePath().toString());
        Collections.addAll(words, "--set", "bootstrap.servers=" + NODE.bootstrap(), "--", id);
        return peers.startOttla(dir, words.toArray(String[]::new));
    }
}
