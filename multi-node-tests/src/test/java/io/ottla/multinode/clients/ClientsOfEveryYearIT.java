package io.ottla.multinode.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.NodeExtension;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java's client library of each year, and the one that this build has, each with a class loader of its own. */
@Tag("system")
@Tag("part:clients")
class ClientsOfEveryYearIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.shared();

    static Stream<Path> libraries() throws Exception {
        return Stream.concat(Clients.javaLibraries().stream(), Stream.of(source(KafkaProducer.class)));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void connectsAndWorks(Path library) throws Exception {
        List<URL> classPath = new ArrayList<>();
        classPath.add(library.toUri().toURL());
        classPath.add(source(ClientLife.class).toUri().toURL());
        for (Path jar : Clients.javaLibraryLogging()) {
            classPath.add(jar.toUri().toURL());
        }
        String topic = library.getFileName().toString().replace(".jar", "");

        String story = live(classPath.toArray(URL[]::new), topic);

        assertThat(story).isEqualTo("[plain, in a transaction] committed 5");
    }

    private static String live(URL[] classPath, String topic) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            // The library looks its own classes up by name, here first.
            thread.setContextClassLoader(loader);
            @SuppressWarnings("unchecked") // It is our own class, of another loader.
            BiFunction<String, String, String> life =
                    (BiFunction<String, String, String>) loader.loadClass(ClientLife.class.getName())
                            .getConstructor()
                            .newInstance();
            return life.apply(NODE.bootstrap(), topic);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static Path source(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
