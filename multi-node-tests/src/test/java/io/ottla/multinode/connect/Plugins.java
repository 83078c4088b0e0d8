package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/** Installs plugins into a plugin path. */
public final class Plugins {
    private Plugins() {}

    /** The default plugin path of a node. */
    public static Path of(OttlaProcess node) throws IOException {
        return Files.createDirectories(node.data().resolve("plugins"));
    }

    /** Installs the file source and the file sink of Apache Kafka. */
    public static void installFileConnectors(Path plugins) throws IOException {
        Files.copy(kafkaJar("connect-file"), plugins.resolve("file.jar"));
    }

    static void installPeer(Path plugins, String peer) throws IOException {
        Path folder = Files.createDirectory(plugins.resolve(peer));
        for (Path jar : files(peer, ".jar")) {
            Files.copy(jar, folder.resolve(jar.getFileName()));
        }
    }

    static void installDebezium(Path plugins) {
        for (Path archive : files("debezium", ".tar.gz")) {
            ClientProcess.command("tar", "-xzf", archive.toString(), "-C", plugins.toString())
                    .output();
        }
    }

    /** The jar has no service file, like those of older plugins. */
    static void installFaultySource(Path plugins, Path classes) {
        buildJar("FaultySource.java", previousApi(), classes, plugins.resolve("faulty.jar"));
    }

    /** Installs the plugin that {@link ScriptedConnector} directs. */
    static void installScripted(Path plugins, Path classes) {
        buildJar("Scripted.java", previousApi(), classes, plugins.resolve("scripted.jar"));
    }

    /** Compiles one of the peers' source files into a jar. */
    public static void buildJar(String source, String classPath, Path classes, Path jar) {
        String file = Build.peerSources().resolve(source).toString();
        run("javac", "-proc:none", "-cp", classPath, "-d", classes.toString(), file);
        run("jar", "cf", jar.toString(), "-C", classes.toString(), ".");
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .as(tool)
                .isZero();
    }

    /** Connect's API 4.3. Most plugins were built against an older API than the one that runs them. */
    private static String previousApi() {
        return kafkaJar("connect-api") + ":" + kafkaJar("kafka-clients");
    }

    private static Path kafkaJar(String name) {
        return files("kafka-connect", ".jar").stream()
                .filter(jar -> jar.getFileName().toString().startsWith(name))
                .findFirst()
                .orElseThrow();
    }

    /** The files of a peer with this ending. */
    public static List<Path> files(String peer, String ending) {
        return Folders.find(Clients.requirePeer(peer), peer, ending);
    }
}
