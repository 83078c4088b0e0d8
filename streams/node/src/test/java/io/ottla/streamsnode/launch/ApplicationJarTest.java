package io.ottla.streamsnode.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

class ApplicationJarTest {
    @TempDir
    Path folder;

    private Path jar(String entry) throws IOException {
        Path file = folder.resolve("app.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new JarEntry(entry));
        }
        return file;
    }

    private void assertRefused(Path jar, Optional<String> mainClass, String message) {
        assertThatThrownBy(() -> new ApplicationRun(jar, mainClass, List.of(), Map.of(), folder).run())
                .isInstanceOf(LaunchException.class)
                .hasMessageContaining(message);
        assertThat(folder.resolve("streams")).doesNotExist();
    }

    @Test
    void badJarsAreRefusedBeforeRegistering() throws IOException {
        Files.createDirectory(folder.resolve("quorum"));
        assertRefused(folder.resolve("absent.jar"), Optional.empty(), "cannot read it as a jar");
        assertRefused(jar("readme"), Optional.empty(), "no Main-Class");
        assertRefused(jar("readme"), Optional.of("App"), "no class App");
        assertRefused(jar("readme"), Optional.of("io.quarkus.bootstrap.runner.QuarkusEntryPoint"), "uber-jar");
        assertRefused(jar("App.class"), Optional.of("App"), "cannot load App");
        assertRefused(jar("BOOT-INF/../../" + folder.getFileName() + "/out"), Optional.of("App"), "outside the jar");
    }

    @Test
    void aFolderWithoutANodeIsRefused() throws IOException {
        assertRefused(jar("readme"), Optional.empty(), "--data");
    }

    @Test
    void theEngineIsReplacedAndAkkaIsHidden() throws Exception {
        URL shaded = jar("org/apache/kafka/streams/KafkaStreams.class").toUri().toURL();
        try (var loader = new ApplicationLoader(List.of(shaded))) {
            assertThat(loader.loadClass(KafkaStreams.class.getName())).isSameAs(KafkaStreams.class);
            assertThat(loader.loadClass(Logger.class.getName())).isSameAs(Logger.class);
            assertThatThrownBy(() -> loader.loadClass("akka.Done")).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void aBundledLoggingLibraryIsNotMixedWithOurs() throws IOException {
        try (var loader = new ApplicationLoader(
                List.of(jar("org/slf4j/Logger.class").toUri().toURL()))) {
            assertThatThrownBy(() -> loader.loadClass("org.slf4j.MDC")).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void unpackingAWarDeletesOnlyTheCopiesOfKilledProcesses() throws Exception {
        Path stale = Files.createDirectory(folder.resolve("jar-killed"));
        Files.createFile(folder.resolve("jar-killed.lock"));
        try (JarFile war = new JarFile(
                Files.move(jar("WEB-INF/lib/a.jar"), folder.resolve("app.war")).toFile())) {
            Path inUse = Path.of(BootArchive.unpack(war, folder).get(1).toURI());
            BootArchive.unpack(war, folder);
            assertThat(inUse).exists();
            assertThat(stale).doesNotExist();
        }
    }

    @Test
    void aRemovedKafkaMethodAsksForARebuild() {
        var removed = new NoSuchMethodError("org.apache.kafka.streams.kstream.KStream.through");
        assertThat(ApplicationRun.explain(new IllegalStateException("bean", removed)))
                .contains("through", "rebuild");
        assertThat(ApplicationRun.explain(new NoSuchMethodError("shop.Cart.add")))
                .doesNotContain("rebuild");
    }
}
