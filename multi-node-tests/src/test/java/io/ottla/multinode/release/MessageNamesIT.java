package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A message between nodes travels under its class's name, so a class that moves is lost to the nodes of the last release. */
@Tag("system")
@Tag("part:release")
class MessageNamesIT {
    private static final String FILE = "messages.txt";

    static void write(Version release) throws IOException, ClassNotFoundException {
        Folders.write(Fixture.file(release, FILE), String.join("\n", messages(release)) + "\n");
    }

    @Test
    void everyMessageOfTheLastReleaseKeepsItsName() throws Exception {
        assertThat(Files.readAllLines(Fixture.existing(Version.lastRelease(), FILE)))
                .hasSizeGreaterThan(20)
                .isSubsetOf(messages(Version.TODAY));
    }

    private static List<String> messages(Version version) throws IOException, ClassNotFoundException {
        Path file = version.home().resolve("server/target/ottla.jar");
        try (JarFile jar = new JarFile(file.toFile());
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {file.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            Class<?> message = loader.loadClass("io.ottla.actors.remote.ControlMessage");
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name ->
                            name.startsWith("io/ottla/") && name.endsWith(".class") && !name.contains("$$Lambda"))
                    .map(name -> load(loader, name.replaceFirst("\\.class$", "").replace('/', '.')))
                    .filter(type -> type.isRecord() && message.isAssignableFrom(type))
                    .map(Class::getName)
                    .sorted()
                    .toList();
        }
    }

    private static Class<?> load(ClassLoader loader, String name) {
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the jar lists " + name + ", but cannot load it", e);
        }
    }
}
