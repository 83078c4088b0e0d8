package io.ottla.streamsnode.launch;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Gives an application Ottla's engine, Kafka clients and RocksDB instead of its own, and hides Ottla's other libraries. */
final class ApplicationLoader extends URLClassLoader {
    private static final ClassLoader OTTLA = ApplicationLoader.class.getClassLoader();
    private static final List<String> REPLACED = List.of(
            "org.apache.kafka.streams.",
            "org.apache.kafka.clients.",
            "org.apache.kafka.common.",
            "io.ottla.streams.",
            "org.rocksdb.");

    /** The other dependencies of Kafka's library, each with a class that shows that the application has its own copy. */
    private static final Map<String, String> PROVIDED = Map.of(
            "org.slf4j.",
            "org/slf4j/Logger.class",
            "com.fasterxml.jackson.",
            "com/fasterxml/jackson/annotation/JsonProperty.class");

    static {
        registerAsParallelCapable();
    }

    private final List<String> shared = new ArrayList<>(REPLACED);

    ApplicationLoader(List<URL> classPath) {
        super("application", classPath.toArray(URL[]::new), getPlatformClassLoader());
        PROVIDED.forEach((prefix, marker) -> {
            if (findResource(marker) == null) {
                shared.add(prefix);
            }
        });
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        // Applications may have classes in shared packages, as Kafka's examples do.
        return shared.stream().anyMatch(name::startsWith)
                        && OTTLA.getResource(name.replace('.', '/') + ".class") != null
                ? OTTLA.loadClass(name)
                : super.findClass(name);
    }
}
