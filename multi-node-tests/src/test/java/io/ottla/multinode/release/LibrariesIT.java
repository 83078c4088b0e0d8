package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Version;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** testkit and serdes as other projects use them. */
class LibrariesIT {
    @TempDir
    static Path folder;

    private static String today;

    @BeforeAll
    static void springBootProjectBuildsAndPassesItsTest() throws IOException {
        today = new UserProject(folder).build();
    }

    @Test
    void theNodesLibrariesStayOffTheClassPath() {
        assertThat(today)
                .contains("kafka-clients-3.9.", "netty-handler-4.1.")
                .doesNotContain("akka-", "io/ottla/server");
    }

    @Test
    void programCompiledAgainstTheFirstReleaseRuns() {
        String classes = folder.resolve("compiled").toString();
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-cp",
                                firstRelease(),
                                "-d",
                                classes,
                                Build.peerSources().resolve("LibraryUser.java").toString()))
                .isZero();

        String output = ClientProcess.command(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        // As on a machine with many cores: threads of the common pool have the application's class
                        // loader.
                        "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                        "-cp",
                        classes + File.pathSeparator + today,
                        "LibraryUser")
                .within(Duration.ofMinutes(2))
                .output();

        assertThat(output).contains("tea {name=tea} 7 200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"testkit", "serdes"})
    void noPublicClassOrMemberOfTheFirstReleaseIsGone(String module) throws Exception {
        List<String> classes = PublicApi.classNames(Version.FIRST_RELEASE.home().resolve(module + "/target/classes"));
        List<String> promised = PublicApi.of(classes, firstRelease());
        assertThat(promised).isNotEmpty();

        promised.removeAll(PublicApi.of(classes, today));

        assertThat(promised).isEmpty();
    }

    /** The first release's classes, and the project's other libraries. */
    private static String firstRelease() {
        return Stream.concat(
                                Stream.of("testkit/target/classes", "serdes/target/classes")
                                        .map(path -> Version.FIRST_RELEASE
                                                .home()
                                                .resolve(path)
                                                .toString()),
                                Stream.of(today.split(File.pathSeparator)).filter(jar -> !jar.contains("/io/ottla/")))
                        .collect(Collectors.joining(File.pathSeparator))
                + File.pathSeparator
                + Version.FIRST_RELEASE.home().resolve("server/target/ottla.jar");
    }
}
