package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.heap.HeapShare;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All shares of the heap are rows of one table, and docs/internals/memory.md shows it. */
class HeapSharesTest {
    @Test
    void thePageHasEachShareWithItsFraction() throws IOException {
        List<String> page = Files.readAllLines(Path.of("../docs/internals/memory.md"));

        for (HeapShare share : HeapShare.values()) {
            String fraction = share.kind() == HeapShare.Kind.HELD ? "" : " 1/" + (1L << 30) / share.of(1 << 30) + " |";
            assertThat(page)
                    .as(share.label())
                    .anyMatch(line -> line.startsWith("| `" + share.label() + "` |" + fraction));
        }
    }

    /** Reading the sources takes a second, and importing all modules' classes a minute. */
    @Test
    void nothingElseInANodeAsksForTheSizeOfTheHeap() throws IOException {
        List<Path> asking;
        try (Stream<Path> folders = Files.find(Path.of(".."), 4, (path, attributes) -> path.endsWith("src/main"))) {
            asking = folders.flatMap(HeapSharesTest::sourcesThatAsk).toList();
        }

        // The others run in worker processes, or in users' Streams applications.
        assertThat(asking)
                .extracting(file -> file.getFileName().toString())
                .containsExactlyInAnyOrder("HeapAccount.java", "HeapGauge.java", "Mirror.java", "Settings.java");
    }

    private static Stream<Path> sourcesThatAsk(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> asking = new ArrayList<>();
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                if (Files.readString(file).contains("maxMemory")) {
                    asking.add(file);
                }
            }
            return asking.stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
