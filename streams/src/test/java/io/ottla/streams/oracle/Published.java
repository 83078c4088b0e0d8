package io.ottla.streams.oracle;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** Loads the published Kafka jars, and a second copy of the scenario that links against them. */
public final class Published extends URLClassLoader {
    public Published() throws IOException {
        super(
                new URL[] {
                    jar("streams"),
                    jar("streams-test-utils"),
                    jar("clients"),
                    Published.class.getProtectionDomain().getCodeSource().getLocation()
                },
                Published.class.getClassLoader());
    }

    /** Whether this is the copy of a scenario that links against Kafka's jars. */
    static boolean hasLoaded(Class<?> scenario) {
        return scenario.getClassLoader().getClass().getName().equals(Published.class.getName());
    }

    static Path path(String name) {
        return Path.of("target/oracle/kafka-" + name + "-4.4.0.jar");
    }

    private static URL jar(String name) throws IOException {
        return path(name).toRealPath().toUri().toURL();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.apache.kafka.") && !name.startsWith("io.ottla.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }
}
