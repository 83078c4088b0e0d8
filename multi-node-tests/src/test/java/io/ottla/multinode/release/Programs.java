package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Compiles and runs the users' programs in {@code peers/}. */
final class Programs {
    private Programs() {}

    /** The classes run on every JDK that Ottla supports. */
    static void compile(String program, String classPath, Path classes) {
        String source = Build.peerSources().resolve(program + ".java").toString();
        String[] arguments = {"--release", "25", "-proc:none", "-cp", classPath, "-d", classes.toString(), source};
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .as("the exit code of javac")
                .isZero();
    }

    /** What a JVM with these options, main class and arguments prints. */
    static String run(String classPath, String... words) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return ClientProcess.command(Stream.concat(
                                Stream.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath),
                                Stream.of(words))
                        .toList())
                .within(Duration.ofMinutes(2))
                .output()
                .strip();
    }
}
