package io.ottla.connect.plugin;

import io.ottla.parts.plugin.ApiLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** The jars that all plugins and all Kafka clients of a worker see, like those in Kafka's {@code libs} folder. */
public final class SharedJars implements AutoCloseable {
    private final URLClassLoader forPlugins;
    private final ClassLoader forWorker;

    /** Every jar below these folders. A folder that does not exist is empty. */
    public SharedJars(List<Path> folders) {
        forPlugins = new URLClassLoader(
                "connect-shared", jars(folders).stream().map(PluginLoader::url).toArray(URL[]::new), new ApiLoader());
        forWorker = new ClassLoader("connect-worker", SharedJars.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return forPlugins.loadClass(name);
            }

            @Override
            protected @Nullable URL findResource(String name) {
                return forPlugins.findResource(name);
            }

            @Override
            protected Enumeration<URL> findResources(String name) throws IOException {
                return forPlugins.findResources(name);
            }
        };
    }

    /** The parent of each plugin's loader. It shows nothing of the node but the APIs. */
    public ClassLoader forPlugins() {
        return forPlugins;
    }

    /** The context loader of the worker's own threads and of built-in plugins: the node's classes, then the shared ones. */
    public ClassLoader forWorker() {
        return forWorker;
    }

    private static List<Path> jars(List<Path> folders) {
        List<Path> jars = new ArrayList<>();
        for (Path folder : folders) {
            if (Files.exists(folder)) {
                try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
                    files.filter(PluginFolder::isArchive).sorted().forEach(jars::add);
                } catch (IOException | UncheckedIOException e) {
                    throw new ConnectException("cannot read the shared jars in " + folder + ": " + e.getMessage(), e);
                }
            }
        }
        return jars;
    }

    @Override
    public void close() {
        Utils.closeQuietly(forPlugins, "the loader of the shared jars");
    }
}
