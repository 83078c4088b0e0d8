package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A Spring Boot project in a temporary folder, with a Maven repository of its own that holds today's artifacts. */
record UserProject(Path folder) {
    private static final String VERSION = System.getProperty("ottla.build.version");

    /** Creates the project and runs its test. Returns its test class path. */
    String build() throws IOException {
        Path tests = Files.createDirectories(folder.resolve("src/test/java"));
        Files.copy(Build.peerSources().resolve("spring-boot/pom.xml"), folder.resolve("pom.xml"));
        Files.copy(Build.peerSources().resolve("spring-boot/ShopTest.java"), tests.resolve("ShopTest.java"));
        Files.copy(Build.peerSources().resolve("LibraryUser.java"), tests.resolve("LibraryUser.java"));
        Path classPath = folder.resolve("classpath.txt");
        ClientProcess.Result result = ClientProcess.command(
                        "mvn",
                        "-B",
                        "-q",
                        "-f",
                        folder.resolve("pom.xml").toString(),
                        "-Dmaven.repo.local=" + repository(),
                        "-Dottla.version=" + VERSION,
                        "-DfailIfNoTests",
                        "-DargLine=-XX:TieredStopAtLevel=1",
                        "-Dmdep.outputFile=" + classPath,
                        "test",
                        "dependency:build-classpath")
                .environment("MAVEN_OPTS", System.getenv().getOrDefault("MAVEN_OPTS", "") + " -XX:TieredStopAtLevel=1")
                .within(Duration.ofMinutes(5))
                .run();
        assertThat(result.exitCode()).as(result.story()).isZero();
        return Files.readString(classPath);
    }

    /** Other groups are links to the user's repository, so they are downloaded once. Its io/ottla is never touched. */
    private Path repository() throws IOException {
        Path users = Path.of(System.getProperty("localRepository"));
        Path own = folder.resolve("repository");
        Path home = Build.launcher().getParent();
        install(own, "ottla", home.resolve("pom.xml"), ".pom");
        for (String module : List.of("platform/text", "platform/schemas", "libraries/serdes", "libraries/testkit")) {
            Path sources = home.resolve(module);
            String artifact = sources.getFileName().toString();
            install(own, artifact, sources.resolve("pom.xml"), ".pom");
            install(own, artifact, sources.resolve("target/" + artifact + "-" + VERSION + ".jar"), ".jar");
        }
        linkMissing(users, own);
        linkMissing(users.resolve("io"), own.resolve("io"));
        return own;
    }

    private static void install(Path repository, String artifact, Path file, String extension) throws IOException {
        Path target = Files.createDirectories(repository.resolve("io/ottla/" + artifact + "/" + VERSION));
        Files.copy(file, target.resolve(artifact + "-" + VERSION + extension));
    }

    private static void linkMissing(Path from, Path to) throws IOException {
        try (Stream<Path> groups = Files.list(from)) {
            for (Path group : groups.toList()) {
                Path link = to.resolve(group.getFileName());
                if (!Files.exists(link)) {
                    Files.createSymbolicLink(link, group);
                }
            }
        }
    }
}
