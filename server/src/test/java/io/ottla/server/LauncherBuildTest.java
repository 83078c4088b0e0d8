package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.server.LauncherSandbox.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher in a source checkout, with a stand-in for Maven. */
class LauncherBuildTest {
    private static final String JAR = "server/target/ottla.jar";

    /** Records its arguments, waits while the file "hold" exists, and writes a ZIP end record as the jar. */
    private static final String MAVEN = """
            echo "$*" >>builds
            echo '[INFO] Building Ottla :: storage'
            while [[ -e hold ]]; do sleep 0.05; done
            printf 'PK\\005\\006%18s' '' >server/target/ottla.jar
            """;

    @TempDir
    private Path dir;

    private LauncherSandbox box;

    @BeforeEach
    void checkOut() throws IOException {
        box = new LauncherSandbox(dir, "ottla");
        box.write("pom.xml", "");
        box.write("builds", "");
        box.script("tools/mvn", MAVEN);
    }

    @Test
    void buildsOnceWithoutLintOrTestsAndShowsProgress() throws Exception {
        assertThat(box.run("--version").err()).contains("building storage");
        assertThat(box.run("dev").err()).isEmpty();

        assertThat(builds()).hasSize(1);
        assertThat(builds().get(0)).contains("-T1C", "-Dquick", "-Dmaven.test.skip=true");
    }

    @Test
    void startsAfterABuildWithoutWaitingForTheClassArchive() throws Exception {
        box.environment.remove("OTTLA_ARCHIVE");
        box.environment.put("OTTLA_ARCHIVE_DELAY_S", "0");
        Path hold = box.write("archive-hold", "");
        box.script("jdk/bin/java", """
                [[ $* == *warm-archive* ]] || { echo started; exit; }
                while [[ -e archive-hold ]]; do sleep 0.05; done
                echo archive >"${1#*=}"
                touch archived
                """);

        assertThat(box.run("dev").out()).containsExactly("started");

        Files.delete(hold);
        await().until(() -> Files.exists(dir.resolve("archived")));
    }

    @Test
    void makesTheClassArchiveAfterABuildWhereNothingMayRunInTheBackground() throws Exception {
        box.environment.remove("OTTLA_ARCHIVE");
        box.environment.put("NOTIFY_SOCKET", "/run/notify");

        assertThat(box.run("dev").out()).anyMatch(option -> option.startsWith("-XX:AOTCache="));
    }

    @Test
    void rebuildsATruncatedJar() throws Exception {
        box.write(JAR, "the first half of a jar");

        assertThat(box.run("dev").exitCode()).isZero();
        assertThat(builds()).hasSize(1);
    }

    @Test
    void rebuildsAnOutdatedJarOnlyForANode() throws Exception {
        box.run("dev");
        Files.setLastModifiedTime(dir.resolve(JAR), FileTime.fromMillis(0));

        Result command = box.run("tail", "t");
        assertThat(command.out()).endsWith("tail", "t");
        assertThat(command.err()).contains("older than the sources");
        assertThat(builds()).hasSize(1);

        box.run("start");
        assertThat(builds()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage/src/main/A.java", "platform/web/src/main/A.java", "platform/web/pom.xml"})
    void rebuildsAfterAModuleHasChanged(String source) throws Exception {
        box.run("dev");
        Instant built = Files.getLastModifiedTime(dir.resolve(JAR)).toInstant();
        Files.setLastModifiedTime(box.write(source, ""), FileTime.from(built.plusSeconds(1)));

        box.run("dev");

        assertThat(builds()).hasSize(2);
    }

    @Test
    void waitsForAnotherBuildAndUsesItsJar() throws Exception {
        Path hold = box.write("hold", "");
        Process first = box.start("dev");
        await().until(() -> builds().size() == 1);

        Process second = box.start("dev");
        assertThat(second.errorReader().readLine()).isEqualTo("ottla: waiting for another build");
        Files.delete(hold);

        assertThat(first.waitFor()).isZero();
        assertThat(second.waitFor()).isZero();
        assertThat(builds()).hasSize(1);
    }

    @Test
    void failsAtOnceWhenTheBuildFolderCannotBeWritten() throws Exception {
        box.write("server/target", "a file, which stops root too");

        Result result = box.run("dev");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).hasLineCount(1).contains("cannot build in", "OTTLA_BUILD=off");
    }

    @Test
    void explainsAFailedBuildAndStartsNothing() throws Exception {
        box.script("tools/mvn", "echo '[ERROR] Could not transfer artifact a:b'; exit 1");
        assertThat(box.run("dev").err()).contains("cannot download", "settings.xml");

        box.script("tools/mvn", "echo '[ERROR] cannot find symbol'; exit 1");
        Result result = box.run("dev");
        assertThat(result.err()).contains("cannot find symbol", "build.log");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
    }

    private List<String> builds() throws IOException {
        return Files.readAllLines(dir.resolve("builds"));
    }
}
