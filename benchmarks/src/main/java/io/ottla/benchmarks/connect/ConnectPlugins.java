package io.ottla.benchmarks.connect;

import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs the plugins of the benchmark. Two move data; ten more are only listed. */
final class ConnectPlugins {
    private static final Path PEERS = Run.CHECKOUT.resolve("multi-node-tests/target/peers");
    private static final Path KAFKA = PEERS.resolve("kafka-connect");
    private static final List<String> DEBEZIUM = List.of(
            "postgres:3.3.1", "jdbc:3.3.1", "mysql:3.3.1", "sqlserver:3.3.1", "mongodb:3.3.1", "postgres:3.7.1");

    private final Path used;
    private final Path others;

    ConnectPlugins(Run run) throws IOException {
        Path log = run.log("plugins");
        used = run.work("plugins");
        others = run.cache("connect-plugins");
        Child.complete(
                log, Run.CHECKOUT.resolve("multi-node-tests/peers/resolve.sh").toString(), PEERS.toString());
        for (String connector : DEBEZIUM) {
            Path folder = others.resolve(connector.replace(':', '-'));
            if (!Files.exists(folder)) {
                Child.complete(
                        log,
                        "mvn",
                        "-q",
                        "-B",
                        "-f",
                        Run.CHECKOUT.resolve("benchmarks/peers/broker.xml").toString(),
                        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:unpack",
                        "-DmarkersDirectory=" + run.work("markers"),
                        "-Dartifact=io.debezium:debezium-connector-" + connector + ".Final:tar.gz:plugin",
                        "-DoutputDirectory=" + folder);
            }
        }
        for (Path plugin : List.of(
                PEERS.resolve("mongodb"), PEERS.resolve("iceberg"), jar("connect-json-"), jar("connect-transforms-"))) {
            Child.complete(log, "cp", "-ru", plugin.toString(), others.toString());
        }
        Files.copy(
                jar("connect-file-"),
                Files.createDirectory(used.resolve("file")).resolve("file.jar"));
        List<String> pack = new ArrayList<>(List.of(
                Child.jdk("jar"),
                "cf",
                Files.createDirectory(used.resolve("clock"))
                        .resolve("clock.jar")
                        .toString()));
        for (Class<?> member : ClockSource.class.getNestMembers()) {
            pack.addAll(List.of("-C", Run.CLASSES.toString(), member.getName().replace('.', '/') + ".class"));
        }
        Child.complete(log, pack.toArray(String[]::new));
    }

    Path used() {
        return used;
    }

    Path others() {
        return others;
    }

    /** Kafka's worker without its file connector, which is a plugin here. */
    String workerClassPath() throws IOException {
        Path file = jar("connect-file-");
        return jars().stream()
                .filter(jar -> !jar.equals(file))
                .map(Path::toString)
                .collect(Collectors.joining(":"));
    }

    private static Path jar(String prefix) throws IOException {
        return jars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    private static List<Path> jars() throws IOException {
        try (Stream<Path> files = Files.list(KAFKA)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }
}
