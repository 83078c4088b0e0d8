package io.ottla.testkit.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads the node from the jars packed into the testkit, so that its kafka-clients, Netty and Jackson do not meet the
 * application's. Only this package and SLF4J 2 are shared. A node on the application's class path is used as it is.
 */
final class NodeClassLoader extends URLClassLoader {
    private static final ClassLoader APPLICATION = NodeClassLoader.class.getClassLoader();
    private static final String BRIDGE = "io.ottla.testkit.node.";
    private static final String SERVER_NODE = BRIDGE + "ServerNode";
    private static final String PACKED = "META-INF/ottla-node/";

    private static @Nullable ClassLoader instance;

    static {
        registerAsParallelCapable();
    }

    private final boolean sharesLogging = APPLICATION.getResource("org/slf4j/spi/LoggingEventBuilder.class") != null;

    private NodeClassLoader(URL[] jars) {
        super("ottla-node", jars, getPlatformClassLoader());
    }

    static synchronized EmbeddedNode newNode() {
        try {
            if (instance == null) {
                instance = APPLICATION.getResource("io/ottla/server/Node.class") == null
                        ? new NodeClassLoader(unpack())
                        : APPLICATION;
            }
            return instance.loadClass(SERVER_NODE)
                    .asSubclass(EmbeddedNode.class)
                    .getConstructor()
                    .newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the node of the testkit: " + e, e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.equals(SERVER_NODE)) {
            try {
                byte[] bytes = resource(name.replace('.', '/') + ".class");
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
        return name.startsWith(BRIDGE) || (sharesLogging && name.startsWith("org.slf4j."))
                ? APPLICATION.loadClass(name)
                : super.findClass(name);
    }

    /** Copies the jars to a temporary folder that is deleted when the JVM exits. */
    private static URL[] unpack() throws IOException {
        String jars = new String(resource(PACKED + "jars.txt"), StandardCharsets.UTF_8).strip();
        Path folder = Files.createTempDirectory("ottla-node-");
        folder.toFile().deleteOnExit();
        unpack(folder, "logback.xml");
        List<URL> urls = new ArrayList<>(List.of(folder.toUri().toURL()));
        for (String jar : jars.split(",")) {
            urls.add(unpack(folder, jar.substring("./".length())));
        }
        return urls.toArray(URL[]::new);
    }

    private static URL unpack(Path folder, String name) throws IOException {
        Path file = folder.resolve(name);
        file.toFile().deleteOnExit();
        return Files.write(file, resource(PACKED + name)).toUri().toURL();
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = APPLICATION.getResourceAsStream(name)) {
            if (in == null) {
                throw new IOException(name + " is missing; build the testkit with 'make install'");
            }
            return in.readAllBytes();
        }
    }
}
