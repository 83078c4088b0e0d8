package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Version;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** testkit and serdes as another project uses them: with Maven, and on Spring Boot's class path. */
@Tag("system")
@Tag("part:release")
class UserProjectIT {
    private static final String ARCHIVE = "library-user";

    @TempDir
    static Path folder;

    private static String today;

    static void write(Fixture fixture) {
        Programs.compile("LibraryUser", LibrariesIT.classPath(fixture.release(), "testkit"), fixture.folder());
        fixture.pack(ARCHIVE);
    }

    @BeforeAll
    static void springBootProjectBuildsAndPassesItsTest() throws IOException {
        today = new UserProject(folder).build();
    }

    /** Releases whose compiled programs have the same bytes need one run. */
    static Collection<Path> compiledPrograms() {
        Map<Map<Path, Long>, Path> distinct = new LinkedHashMap<>();
        for (Version release : Version.releases()) {
            Path classes = Fixture.unpack(release, ARCHIVE, Folders.fresh(folder, release.label()))
                    .folder();
            distinct.putIfAbsent(Folders.checksums(classes), classes);
        }
        return distinct.values();
    }

    @Test
    void theNodesLibrariesStayOffTheClassPath() {
        assertThat(today)
                .contains("kafka-clients-3.9.", "netty-handler-4.1.")
                .doesNotContain("akka-", "io/ottla/server");
    }

    @ParameterizedTest
    @MethodSource("compiledPrograms")
    void programCompiledAgainstAReleaseRuns(Path classes) {
        // As on a machine with many cores: threads of the common pool have the application's class loader.
        String output = Programs.run(
                classes + File.pathSeparator + today,
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "LibraryUser");

        assertThat(output).contains("tea {name=tea} 7 200");
    }
}
