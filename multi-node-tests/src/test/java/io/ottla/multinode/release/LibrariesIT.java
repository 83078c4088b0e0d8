package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Version;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** testkit, serdes and streams as other projects use them. */
@Tag("system")
@Tag("part:release")
class LibrariesIT {
    /** The engine of Streams and testkit's bridge to its node. Their types are public only for Ottla's other packages. */
    private static final Pattern NOT_API = Pattern.compile("io\\.ottla\\.(streams|testkit\\.node)\\.");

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

    @ParameterizedTest
    @EnumSource(names = {"FIRST_RELEASE", "SECOND_RELEASE", "THIRD_RELEASE"})
    void programCompiledAgainstAReleaseRuns(Version release) {
        String classes = folder.resolve("compiled-" + release).toString();
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-cp",
                                classPath(release),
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
    @CsvSource({
        "FIRST_RELEASE, testkit",
        "FIRST_RELEASE, serdes",
        "SECOND_RELEASE, testkit",
        "SECOND_RELEASE, serdes",
        "THIRD_RELEASE, testkit",
        "THIRD_RELEASE, serdes"
    })
    void noPublicClassOrMemberOfAReleaseIsGone(Version release, String module) throws Exception {
        assertNothingIsGone(release, module, classPath(release), today);
    }

    @ParameterizedTest
    @EnumSource(names = {"SECOND_RELEASE", "THIRD_RELEASE"})
    void noPublicClassOrMemberOfStreamsIsGone(Version release) throws Exception {
        assertNothingIsGone(release, "streams", StreamsData.classPath(release), StreamsData.classPath(Version.TODAY));
    }

    private static void assertNothingIsGone(Version release, String module, String before, String now)
            throws Exception {
        List<String> classes = PublicApi.classNames(release.home().resolve(module + "/target/classes")).stream()
                .filter(NOT_API.asPredicate().negate())
                .toList();
        List<String> promised = PublicApi.of(classes, before);
        promised.removeIf(NOT_API.asPredicate());
        assertThat(promised).isNotEmpty();

        promised.removeAll(new HashSet<>(PublicApi.of(classes, now)));

        assertThat(promised).isEmpty();
    }

    /** A release's classes, and the project's other libraries. */
    private static String classPath(Version release) {
        Path home = release.home();
        return Stream.of(
                        Stream.of(home + "/testkit/target/classes", home + "/serdes/target/classes"),
                        Stream.of(today.split(File.pathSeparator)).filter(jar -> !jar.contains("/io/ottla/")),
                        Stream.of(home + "/server/target/ottla.jar"))
                .flatMap(part -> part)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
