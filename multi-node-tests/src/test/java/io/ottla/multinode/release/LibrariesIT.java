package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Version;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.JUnitException;

/** The public classes of testkit, serdes and streams keep all that a release offered. */
@Tag("system")
@Tag("part:release")
class LibrariesIT {
    /** The engine of Streams and testkit's bridge to its node. Their types are public only for Ottla's other packages. */
    private static final Pattern NOT_API = Pattern.compile("io\\.ottla\\.(streams|testkit\\.node)\\.");

    static void write(Version release) throws Exception {
        for (String module : modules(release)) {
            List<String> classes = PublicApi.classNames(release.home().resolve(module + "/target/classes")).stream()
                    .filter(NOT_API.asPredicate().negate())
                    .toList();
            Stream<String> lines = PublicApi.promisedBy(classes, classPath(release, module)).stream()
                    .filter(NOT_API.asPredicate().negate());
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(Fixture.file(release, file(module))))) {
                out.write(lines.collect(Collectors.joining("\n", "", "\n")).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"testkit", "serdes", "streams"})
    void noPublicClassOrMemberOfAReleaseIsGone(String module) throws Exception {
        Map<String, String> promised = new TreeMap<>();
        for (Version release : Version.releases()) {
            if (modules(release).contains(module)) {
                List<String> lines = read(Fixture.existing(release, file(module)));
                assertThat(lines).hasSizeGreaterThan(10);
                lines.forEach(line -> promised.putIfAbsent(line, release.label()));
            }
        }
        List<String> classes = promised.keySet().stream()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .distinct()
                .toList();

        PublicApi.offeredBy(classes, classPath(Version.TODAY, module)).forEach(promised::remove);

        assertThat(promised)
                .as("what is gone, with the first release that had it")
                .isEmpty();
    }

    /** A version's testkit and serdes, or its streams, with the libraries that they need. */
    static String classPath(Version version, String module) {
        if (module.equals("streams")) {
            return StreamsData.classPath(version);
        }
        String libraries = version == Version.TODAY ? "libraries/" : "";
        Stream<Path> own = Stream.of(
                        libraries + "testkit/target/classes",
                        libraries + "serdes/target/classes",
                        "server/target/ottla.jar")
                .map(version.home()::resolve);
        Stream<Path> junit = Stream.of(Tag.class, ExtensionContext.class, JUnitException.class, API.class)
                .map(type -> Path.of(URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString())));
        return Stream.concat(own, junit).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> modules(Version release) {
        return release == Version.PREVIEW ? List.of("testkit", "serdes") : List.of("testkit", "serdes", "streams");
    }

    private static String file(String module) {
        return "api-" + module + ".txt.gz";
    }

    private static List<String> read(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
