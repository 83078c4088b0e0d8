package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kstreamplify adds a shutdown hook and may end the JVM, so its application runs in a process of its own. */
@Tag("nodes")
@Tag("part:streams")
class KstreamplifyTest extends OnCluster {

    @Test
    void startsAnApplicationAndAnswersItsProbes() throws Exception {
        write("text");
        createTopic(id + ".upper");
        Path log = Files.createTempFile(folder, "application", ".log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + "target/frameworks/kstreamplify-core.jar",
                "src/test/resources/frameworks/UpperCase.java"));
        settings.forEach((name, value) ->
                command.add(name + "=" + (value instanceof Class<?> type ? type.getName() : value)));
        Process application = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await(() -> Files.readString(log).contains("ready 200") || !application.isAlive());
            assertThat(Files.readString(log)).contains("rebalancing 20", "ready 200, live 200");
            assertThat(firstRecord(id + ".upper").value()).isEqualTo("TEXT");
        } finally {
            application.destroyForcibly().waitFor();
        }
    }
}
