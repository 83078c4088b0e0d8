package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A reader can see each main package of the repository at once. */
class PackageSizesTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
    private static final int MAX_FILES = 45;

    /** The packages that may be larger, each with its reason. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "io.ottla.streams.store",
            "the layers of a store share private state, which a library must not make public");

    @Test
    void onlyTheExceptionsAndKafkasApiAreLarge() throws IOException {
        Map<String, Integer> large = filesByPackage();
        large.values().removeIf(files -> files <= MAX_FILES);
        large.keySet().removeIf(name -> name.startsWith("org.apache.kafka."));

        assertThat(large)
                .as("packages with more than %d files: split a new one by subject, or name its reason", MAX_FILES)
                .containsOnlyKeys(EXCEPTIONS.keySet());
    }

    private static Map<String, Integer> filesByPackage() throws IOException {
        List<Path> sources = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)).resolve("src/main/java"))
                .filter(Files::isDirectory)
                .toList();
        Map<String, Integer> counts = new TreeMap<>();
        for (Path source : sources) {
            try (Stream<Path> files = Files.walk(source)) {
                files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
                        .map(file -> source.relativize(file.getParent()).toString())
                        .forEach(folder -> counts.merge(
                                folder.replace(ROOT.getFileSystem().getSeparator(), "."), 1, Integer::sum));
            }
        }
        return counts;
    }
}
