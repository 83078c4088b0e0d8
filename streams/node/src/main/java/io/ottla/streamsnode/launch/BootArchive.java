package io.ottla.streamsnode.launch;

import io.ottla.streamsnode.wire.LockedFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.kafka.common.utils.Utils;

/** Unpacks a Spring Boot jar or war. Boot's own launcher is not used, because it would load the bundled Kafka Streams. */
final class BootArchive {
    private static final String LOCK = ".lock";

    private BootArchive() {}

    /** Returns the nested class path, which is empty for other jars. */
    static List<URL> unpack(JarFile jar, Path workFolder) {
        String root = jar.getName().endsWith(".war") ? "WEB-INF/" : "BOOT-INF/";
        List<JarEntry> nested = jar.stream()
                .filter(entry -> !entry.isDirectory() && entry.getName().startsWith(root))
                .filter(entry -> !entry.getName().startsWith(root + "lib/rocksdbjni-"))
                .toList();
        for (JarEntry entry : nested) {
            if (!Path.of(entry.getName()).normalize().startsWith(root)) {
                throw new LaunchException("its entry " + entry.getName() + " points outside the jar; rebuild it");
            }
        }
        try {
            return nested.isEmpty() ? List.of() : copy(jar, nested, root, claimFolder(workFolder));
        } catch (IOException e) {
            throw new LaunchException(
                    "cannot unpack it into " + workFolder + " (" + e
                            + "); check the free space and run as the node's user",
                    e);
        }
    }

    private static List<URL> copy(JarFile jar, List<JarEntry> nested, String root, Path folder) throws IOException {
        Path classes = folder.resolve(root + "classes");
        createFolders(classes);
        List<URL> classPath = new ArrayList<>(List.of(classes.toUri().toURL()));
        for (JarEntry entry : nested) {
            Path copy = folder.resolve(entry.getName()).normalize();
            createFolders(Objects.requireNonNull(copy.getParent()));
            copy.toFile().deleteOnExit();
            try (InputStream bytes = jar.getInputStream(entry)) {
                Files.copy(bytes, copy, StandardCopyOption.REPLACE_EXISTING);
            }
            if (entry.getName().startsWith(root + "lib")) {
                classPath.add(copy.toUri().toURL());
            }
        }
        return classPath;
    }

    /** Deletes the copies of killed processes first: checking its own lock would make this process lose it. */
    private static Path claimFolder(Path workFolder) throws IOException {
        try (var locks = Files.newDirectoryStream(Files.createDirectories(workFolder), "jar-*" + LOCK)) {
            // Another starting process may delete the same copy, so a failure is only logged.
            locks.forEach(lock -> Utils.closeQuietly(() -> deleteIfAbandoned(lock), lock.toString()));
        }
        String name = "jar-" + UUID.randomUUID();
        LockedFile claim = new LockedFile(workFolder, name + LOCK, new byte[0]);
        Runtime.getRuntime().addShutdownHook(new Thread(claim::close, "streams-unlock"));
        return workFolder.toRealPath().resolve(name);
    }

    private static void deleteIfAbandoned(Path lock) throws IOException {
        if (LockedFile.isAbandoned(lock)) {
            Utils.delete(lock.resolveSibling(lock.toFile().getName().replace(LOCK, ""))
                    .toFile());
            Files.deleteIfExists(lock);
        }
    }

    /** The JVM deletes in reverse order, after the application's shutdown hooks. */
    private static void createFolders(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolders(Objects.requireNonNull(folder.getParent()));
            Files.createDirectory(folder).toFile().deleteOnExit();
        }
    }
}
