package io.ottla.multinode.harness;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Where the build put what the tests run. */
public final class Build {
    /** Both Maven and IDEs run a module's tests in its folder. */
    private static final Path MODULE = Path.of("").toAbsolutePath();

    private static final Path TARGET = MODULE.resolve("target");
    private static final Path HOME =
            Path.of(System.getProperty("ottla.home", "..")).toAbsolutePath().normalize();

    private Build() {}

    /** The launcher script, as users call it. */
    public static Path launcher() {
        return HOME.resolve("ottla");
    }

    /** The built checkout of a release. Builds it unless {@code .ci/test-system} has, and skips the test if that fails. */
    static synchronized Path release(String name) {
        Path releases = TARGET.resolve("release");
        Path built = releases.resolve(name).resolve(".built");
        if (!Files.exists(built)) {
            ClientProcess.Result result = ClientProcess.command(
                            peerSources().resolve("release.sh").toString(), releases.toString(), name)
                    .within(Duration.ofMinutes(10))
                    .run();
            Requirement.require(Files.exists(built), result.err());
        }
        return built.getParent();
    }

    /** A file of the checkout. */
    public static Path source(String path) {
        return MODULE.resolveSibling(path);
    }

    /** The page with the table of Kafka APIs. */
    public static Path compatibilityPage() {
        return MODULE.resolveSibling("docs/compatibility.md");
    }

    /** Scripts for clients that are not Java. */
    public static Path clientScripts() {
        return MODULE.resolve("clients");
    }

    /** Sources of programs that run on a peer's class path. */
    public static Path peerSources() {
        return MODULE.resolve("peers");
    }

    /** The compiled classes of these tests. */
    static Path testClasses() {
        return TARGET.resolve("test-classes");
    }

    /** The jars of a peer, resolved by the build; absent when they could not be had. */
    public static Path peerJars(String peer) {
        return TARGET.resolve("peers").resolve(peer);
    }

    /** Where nodes keep data and logs while they run, and afterwards if a test failed. */
    public static Path nodes() {
        return TARGET.resolve("nodes");
    }
}
