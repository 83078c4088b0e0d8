package io.ottla.parts.plugin;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;

/**
 * Loads the jars of plugins, and lends them the node's Avro and Protobuf if they bring none. Two versions of a library never mix.
 * The node has only parts of its other libraries, such as Netty, so those stay hidden.
 */
public class LendingLoader extends URLClassLoader {
    /** The package of each library, and a class that all its versions have. */
    private static final Map<String, String> LENT = Map.of(
            "org.apache.avro.", "org/apache/avro/Schema.class",
            "com.google.protobuf.", "com/google/protobuf/MessageLite.class");

    static {
        registerAsParallelCapable();
    }

    /** The parent is an {@link ApiLoader}, or lies below one. */
    public LendingLoader(String name, URL[] jars, ClassLoader parent) {
        super(name, jars, parent);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try {
            return super.findClass(name);
        } catch (ClassNotFoundException notInJars) {
            if (LENT.entrySet().stream()
                    .anyMatch(
                            library -> name.startsWith(library.getKey()) && getResource(library.getValue()) == null)) {
                return LendingLoader.class.getClassLoader().loadClass(name);
            }
            throw notInJars;
        }
    }
}
