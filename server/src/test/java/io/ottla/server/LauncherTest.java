package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.server.LauncherSandbox.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher in a distribution. HOME and the locale are unset unless a test sets them. */
class LauncherTest {
    @TempDir
    private Path dir;

    private LauncherSandbox box;

    @BeforeEach
    void installDistribution() throws IOException {
        box = new LauncherSandbox(dir, "app/bin/ottla");
        box.write("app/lib/ottla.jar", "jar");
    }

    @Test
    void becomesTheJvmWithItsOwnPid() throws Exception {
        Process process = box.start("dev", "--data", "my data");

        assertThat(LauncherSandbox.finish(process).out())
                .startsWith("pid " + process.pid())
                .endsWith("dev", "--data", "my data");
    }

    @Test
    void givesOnlyNodesTheLargeHeapAndTheOptimisingCompiler() throws Exception {
        for (Result node : List.of(box.run("dev"), box.run("start"), box.run("--verbose", "start"))) {
            assertThat(node.out()).contains("-Xmx1g", "-XX:+UseSerialGC").doesNotContain("-XX:TieredStopAtLevel=1");
        }
        assertThat(box.run("topic", "list").out()).contains("-Xmx256m", "-XX:TieredStopAtLevel=1");
    }

    @Test
    void givesTheOptionsOfNodesToNoCommand() throws Exception {
        box.environment.put("OTTLA_NODE_OPTS", "-Dport=9999 -XX:+UseG1GC");

        assertThat(box.run("start").out()).contains("-Dport=9999").doesNotContain("-XX:+UseSerialGC");
        assertThat(box.run("topic", "list").out()).isNotEmpty().doesNotContain("-Dport=9999");
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "2048, '', --config=plain.properties, 1g, false",
        "2048, '', --config=connect.properties, 842m, false",
        "2048, '', --config connect.properties, 842m, false",
        "2048, '', --set ottla.connect.heap=1g, 469m, true",
        "2048, '', --data with-plugins, 693m, false",
        "2048, '', --set log.dirs=with-plugins, 693m, false",
        "2048, '', --set ottla.mirror.config=mm2.properties, 693m, false",
        "2048, 0, --data with-plugins, 1g, false",
        "4096, 4, --data=other, 768m, false",
        "1024, '', --data=with-plugins, 170m, true"
    })
    void leavesRoomForConnectsWorkers(long limitMiB, String workers, String arguments, String heap, boolean warns)
            throws Exception {
        box.write("cgroup/memory.max", (limitMiB << 20) + "\n");
        box.write("plain.properties", "# ottla.connect.heap=1g\n");
        box.write("connect.properties", "ottla.connect.heap = 256m\n");
        box.write("with-plugins/plugins/sink.jar", "");
        box.environment.put("OTTLA_CONNECT_WORKERS", workers);

        Result node = box.run(("start " + arguments).split(" ", -1));

        assertThat(node.out()).contains("-Xmx" + heap);
        assertThat(node.err().contains("the workers of Connect and flows need")).isEqualTo(warns);
    }

    @Test
    void letsTheUserChooseJvmOptions() throws Exception {
        box.environment.put("OTTLA_HEAP_OPTS", "-Xms2g -Xmx2g");
        box.environment.put("OTTLA_GC_OPTS", "-XX:+UseG1GC");
        box.environment.put("OTTLA_JIT_OPTS", "");
        box.environment.put("OTTLA_OPTS", "-Da=b -Dc=d");

        assertThat(box.run("start").out())
                .contains("-Xms2g", "-Xmx2g", "-XX:+UseG1GC", "-Da=b", "-Dc=d")
                .doesNotContain("-Xmx1g", "-XX:+UseSerialGC")
                .noneMatch(option -> option.contains("Inline"));
    }

    @ParameterizedTest
    @CsvSource({
        "OTTLA_HEAP_OPTS, -Xms64m -Xmx1g, Serial",
        "OTTLA_HEAP_OPTS, -Xmx1025m, G1",
        "OTTLA_HEAP_OPTS, -Xmx08G, G1",
        "OTTLA_HEAP_OPTS, -Xmx1t, G1",
        "OTTLA_HEAP_OPTS, -Xmx1048576k, Serial",
        "OTTLA_HEAP_OPTS, -XX:MaxHeapSize=1073741824, Serial",
        "OTTLA_HEAP_OPTS, -XX:MaxHeapSize=2147483648, G1",
        "OTTLA_HEAP_OPTS, -Xmx8g -Xmx512m, Serial",
        "OTTLA_HEAP_OPTS, -XX:MaxRAMPercentage=50, G1",
        "OTTLA_OPTS, -Xmx8g, G1",
        "_JAVA_OPTIONS, -Xmx8g, G1",
        "JAVA_TOOL_OPTIONS, -Xmx8g, Serial"
    })
    void choosesANodesCollectorByTheHeapThatTheJvmWillHave(String variable, String options, String collector)
            throws Exception {
        box.environment.put(variable, options);

        assertThat(collectors("start")).containsExactly("-XX:+Use" + collector + "GC");
        assertThat(collectors("topic")).containsExactly("-XX:+UseSerialGC");
        assertThat(collectors("mirror")).containsExactly("-XX:+UseParallelGC");
    }

    @ParameterizedTest
    @CsvSource({"2, start, -Xms64m", "8, start, -Xms512m", "32, dev, -Xms512m", "32, dev --nodes 3, -Xms64m"})
    void startsWithALargerHeapOnManyCores(int cores, String command, String option) throws Exception {
        box.environment.put("OTTLA_NODE_OPTS", "-XX:ActiveProcessorCount=" + cores);

        assertThat(box.run(command.split(" ", -1)).out()).contains(option, "-Xmx1g");
    }

    @Test
    void addsNoCollectorToTheOneThatTheUserNames() throws Exception {
        box.environment.put("OTTLA_HEAP_OPTS", "-Xmx8g");
        box.environment.put("OTTLA_GC_OPTS", "-XX:+UseSerialGC");
        assertThat(collectors("start")).containsExactly("-XX:+UseSerialGC");

        box.environment.remove("OTTLA_GC_OPTS");
        box.environment.put("OTTLA_OPTS", "-XX:+UseZGC");
        for (String command : List.of("start", "mirror", "tail", "topic")) {
            assertThat(collectors(command)).containsExactly("-XX:+UseZGC");
        }

        box.environment.remove("OTTLA_OPTS");
        box.environment.put("JAVA_TOOL_OPTIONS", "-XX:+UseZGC");
        assertThat(collectors("start")).isEmpty();
    }

    @Test
    void leavesOnlyASmallHeapsCollectorToTheJvmWhenTheUserTunesOneWithoutNamingIt() throws Exception {
        box.environment.put("OTTLA_GC_OPTS", "-XX:MaxGCPauseMillis=50");
        assertThat(collectors("start")).isEmpty();

        box.environment.put("OTTLA_HEAP_OPTS", "-Xmx8g");
        assertThat(collectors("start")).containsExactly("-XX:+UseG1GC");
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "memory.max, 536870912, 1, 170m, 85m",
        "memory.max, 2147483648, 1, 1g, 512m",
        "memory.max, 2147483648, 3, 251m, 125m",
        "memory.max, max, 1, 1g, 512m",
        "memory/memory.limit_in_bytes, 1073741824, 1, 469m, 234m",
        "memory/memory.limit_in_bytes, 9223372036854771712, 1, 1g, 512m"
    })
    void fitsMemoryToTheContainer(String file, String limit, String nodes, String heap, String direct)
            throws Exception {
        box.write("cgroup/" + file, limit + "\n");

        assertThat(box.run("dev", "--nodes", nodes).out()).contains("-Xmx" + heap, "-XX:MaxDirectMemorySize=" + direct);
    }

    @ParameterizedTest
    @CsvSource({"LANG, ''", "LC_ALL, C", "LC_CTYPE, POSIX", "LANG, xx_XX.UTF-8"})
    void usesUtf8WhereNoLocaleWorks(String variable, String locale) throws Exception {
        box.environment.put(variable, locale);

        assertThat(box.run("produce").out()).contains("charset UTF-8");
    }

    @Test
    void findsItsFolderWhenCdpathIsSet() throws Exception {
        box.environment.put("CDPATH", dir.toString());

        assertThat(box.run("start").out()).endsWith("start");
    }

    @Test
    void allowsUnsafe() throws Exception {
        assertThat(box.run("dev").out()).contains("--sun-misc-unsafe-memory-access=allow");
    }

    @Test
    void refusesAnOldJdk() throws Exception {
        box.installJava("21.0.2");
        String message = "ottla: Java 21.0.2 is too old; set JAVA_HOME to a JDK 25 or newer\n";

        assertThat(box.run("dev")).isEqualTo(new Result(1, List.of(), message));
    }

    @Test
    void reportsWhyJavaDoesNotRun() throws Exception {
        Files.delete(dir.resolve("jdk/release"));
        box.script("jdk/bin/java", "echo 'No runtime found.' >&2; exit 1");

        assertThat(box.run("dev").err()).hasLineCount(1).contains("No runtime found.", "brew install openjdk");
    }

    @Test
    void findsTheJavaVersionAfterOtherLines() throws Exception {
        Files.delete(dir.resolve("jdk/release"));
        box.script("jdk/bin/java", "echo 'Picked up JAVA_TOOL_OPTIONS' >&2; echo 'openjdk version \"26.0.1\"' >&2");

        assertThat(box.run("dev").exitCode()).isZero();
    }

    @Test
    void makesTheArchiveInTheBackgroundWithoutBashpidAndUsesIt() throws Exception {
        box.environment.remove("OTTLA_ARCHIVE");
        box.environment.put("OTTLA_ARCHIVE_DELAY_S", "0");
        box.environment.put("BASH_ENV", box.write("bash-3", "unset BASHPID\n").toString());

        box.run("dev");

        await().until(() -> archives("app").size() == 1);
        assertThat(box.run("dev").out()).anyMatch(option -> option.startsWith("-XX:AOTCache="));
    }

    @Test
    void givesTheArchiveRunInTheBackgroundADay() throws Exception {
        box.environment.remove("OTTLA_ARCHIVE");
        box.environment.put("OTTLA_ARCHIVE_DELAY_S", "0");
        box.script("jdk/bin/java", "[[ $* != *warm-archive* ]] || echo \"$*\" >\"${1#*=}\"");

        box.run("dev");

        await().until(() -> archives("app").size() == 1);
        assertThat(archives("app").get(0)).content().contains("warm-archive --limit-seconds 86400");
    }

    @ParameterizedTest
    @CsvSource({"-Xmx31g, true", "-Xmx32g, false", "-XX:+UseZGC, false"})
    void usesTheArchiveOnlyWhereTheJvmCanReadIt(String option, boolean used) throws Exception {
        String reading = "-XX:AOTCache=" + makeArchive("app").toRealPath();
        box.environment.put("OTTLA_OPTS", option);

        assertThat(box.run("start").out().contains(reading)).isEqualTo(used);
    }

    @Test
    void hidesTheSystemdSocketFromTheArchiveRun() throws Exception {
        box.environment.put("NOTIFY_SOCKET", "socket");

        assertThat(makeArchive("app")).hasContent("archive");
    }

    @Test
    void replacesTheArchiveWhenJarJdkOrFolderChange() throws Exception {
        Path first = makeArchive("app");
        box.write("app/lib/ottla.jar", "another jar");
        Path ofOtherJar = makeArchive("app");
        Files.move(dir.resolve("app"), dir.resolve("moved"));
        box = new LauncherSandbox(dir, "moved/bin/ottla");
        Path ofOtherFolder = makeArchive("moved");
        box.installJava("26.0.1");
        Path ofOtherJdk = makeArchive("moved");

        assertThat(Stream.of(first, ofOtherJar, ofOtherFolder, ofOtherJdk).map(Path::getFileName))
                .doesNotHaveDuplicates();
    }

    @Test
    void removesCachedArchivesWhoseJarIsGone() throws Exception {
        box.environment.put("HOME", dir.toString());
        Path unused = box.write(".cache/ottla/1/ottla-1.jsa", "archive");
        Files.createSymbolicLink(unused.resolveSibling("jar"), dir.resolve("gone.jar"));
        Path used = box.write(".cache/ottla/2/ottla-2.jsa", "archive");
        Files.createSymbolicLink(used.resolveSibling("jar"), box.write("other.jar", "jar"));

        makeArchive("app");

        assertThat(unused).doesNotExist();
        assertThat(used).exists();
    }

    @Test
    void startsWithoutAnArchiveThatCannotBeMadeAndDoesNotRetry() throws Exception {
        box.environment.put("OTTLA_ARCHIVE", "now");
        box.script("jdk/bin/java", "[[ $* != *warm-archive* ]] && echo started");
        var first = box.run("dev");
        assertThat(first.out()).containsExactly("started");
        assertThat(first.err()).contains("no class archive", ".jsa.failed");

        box.installJava("25.0.3");
        assertThat(box.run("dev").err()).doesNotContain("no class archive");

        assertThat(archives("app")).isEmpty();
    }

    private List<String> collectors(String command) throws Exception {
        return box.run(command).out().stream()
                .filter(option -> option.matches("-XX:\\+Use\\w+GC"))
                .toList();
    }

    private Path makeArchive(String folder) throws Exception {
        box.environment.put("OTTLA_ARCHIVE", "now");
        box.run("dev");
        assertThat(archives(folder)).hasSize(1);
        return archives(folder).get(0);
    }

    private List<Path> archives(String folder) throws IOException {
        try (Stream<Path> files = Files.list(dir.resolve(folder).resolve("lib"))) {
            return files.filter(file -> file.toString().endsWith(".jsa")).toList();
        }
    }
}
