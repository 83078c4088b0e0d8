package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applications that were compiled against a release of Streams, and the state folder that they wrote with that release. */
record StreamsData(Path folder, Version release) {
    private static final int RECORDS = 1_000;

    /** From the third release on, the application is a streams group. Only the second has layouts of its own. */
    static StreamsData write(OttlaProcess node, Path folder) {
        Version release = node.settings().version();
        for (String program : List.of("StreamsUser", "StreamsShapes")) {
            Plugins.buildJar(
                    program + ".java", classPath(release), folder.resolve(program), folder.resolve(program + ".jar"));
        }
        JavaClients.createTopic(node.bootstrap(), "visits", 4, Map.of());
        JavaClients.createTopic(node.bootstrap(), "people", 2, Map.of());
        JavaClients.createTopic(node.bootstrap(), "clicks", 2, Map.of());
        StreamsData data = new StreamsData(folder, release);
        data.assertCounts(node, RECORDS);
        return data;
    }

    /** Checks that the same classes count on with today's library, from the folder and not from the changelogs. */
    void assertWhole(OttlaProcess node) {
        assertCounts(node, 2 * RECORDS);
    }

    /** The library of a version, with its dependencies. */
    static String classPath(Version version) {
        String library = version == Version.TODAY
                ? System.getProperty("ottla.streams.jar")
                : version.home().resolve("streams/target/classes").toString();
        Stream<String> dependencies = Plugins.files("kafka-streams", ".jar").stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("kafka-streams"))
                .map(Path::toString);
        return Stream.concat(Stream.of(library), dependencies).collect(Collectors.joining(File.pathSeparator));
    }

    private void assertCounts(OttlaProcess node, int total) {
        JavaClients.produce(node.bootstrap(), "clicks", 0, RECORDS / 2);
        JavaClients.produce(node.bootstrap(), "clicks", 1, RECORDS / 2);
        assertThat(run("StreamsUser", node, total))
                .isEqualTo("keys %1$d, windows %1$d, sessions %1$d, restored 0".formatted(total));
        if (release != Version.SECOND_RELEASE) {
            return;
        }
        for (int partition = 0; partition < 4; partition++) {
            JavaClients.produce(node.bootstrap(), "visits", partition, RECORDS / 4);
        }
        assertThat(run("StreamsShapes", node, total))
                .isEqualTo("counts [%d], processed from [visits]".formatted(total));
    }

    private String run(String program, OttlaProcess node, int total) {
        return ClientProcess.command(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dgroup.protocol=" + (release == Version.SECOND_RELEASE ? "classic" : "streams"),
                        "-cp",
                        folder.resolve(program + ".jar")
                                + File.pathSeparator
                                + classPath(node.settings().version()),
                        program,
                        node.bootstrap(),
                        folder.resolve("state").toString(),
                        String.valueOf(total))
                .within(Duration.ofMinutes(2))
                .output()
                .strip();
    }
}
