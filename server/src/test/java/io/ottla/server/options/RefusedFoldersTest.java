package io.ottla.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.Node;
import io.ottla.server.lifecycle.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RefusedFoldersTest {
    private static final String KRAFT = "version=1 node.id=1 cluster.id=c directory.id=TN_tjbLqQKalqz0MEXNQ3A";

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        KRAFT + ",__cluster_metadata-0",
        KRAFT + ",orders-0",
        "version=1 node.id=1 cluster.id=c,orders-0",
        "version=0 broker.id=1,orders-0"
    })
    void leavesAFolderOfApacheKafkaUnchanged(String meta, String partition) throws IOException {
        Path kafka = root.resolve("kafka");
        Files.createDirectories(kafka.resolve(partition));
        Path file = Files.writeString(kafka.resolve("meta.properties"), meta.replace(' ', '\n'));

        assertRefused(kafka, Map.of(), "Apache Kafka");
        assertRefused(kafka, Map.of("log.dirs", kafka.toString()), "Apache Kafka");
        assertRefused(root.resolve("own"), Map.of("log.dirs", root.resolve("new") + "," + kafka), "Apache Kafka");
        assertThat(Files.readString(file)).isEqualTo(meta.replace(' ', '\n'));
    }

    @Test
    void refusesAnAuthorizer() throws IOException {
        assertRefused(root, Map.of("authorizer.class.name", "com.acme.Acls"), "authorizer.class.name");
    }

    @Test
    void createsNoFolderIfAnotherCannotBeCreated() throws IOException {
        Path file = Files.createFile(root.resolve("file"));

        assertRefused(root, Map.of("log.dirs", root.resolve("a") + "," + file), "not a writable folder");
    }

    @Test
    void countsALinkedFolderOnce() throws IOException {
        Path real = Files.createDirectory(root.resolve("real"));
        Path link = Files.createSymbolicLink(root.resolve("link"), real);

        assertThat(LogDirNames.distinct(List.of(real.resolve("a"), link.resolve("a"))))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b,", "\"a\"", "a # fast disk"})
    void refusesAmbiguousFolderLists(String list) throws IOException {
        Files.createFile(root.resolve("meta.properties"));

        assertThatThrownBy(() -> LogDirNames.check(list, root)).hasMessageStartingWith("log.dirs");
    }

    private void assertRefused(Path data, Map<String, String> settings, String cause) throws IOException {
        List<Path> before = files();
        assertThatThrownBy(() -> Node.start(NodeOptions.dev(data).onFreePorts().withSettings(settings))
                        .close())
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining(cause);
        assertThat(files()).isEqualTo(before);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.sorted().toList();
        }
    }
}
