package io.ottla.connect.worker;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.Threads;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryGuardTest {
    private static final int NEIGHBOURS = 1_000;

    @TempDir
    private Path folder;

    /** Each thread that finds the heap full makes the JVM collect once more, and all tasks stand still meanwhile. */
    @Test
    void aLeakBesideManyThreadsIsReportedAfterFewCollections() throws Exception {
        Path collections = folder.resolve("gc.log");
        Path pipe = folder.resolve("pipe");
        Process worker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-Xlog:gc:file=" + collections,
                        "-cp",
                        System.getProperty("java.class.path"),
                        LeakingWorker.class.getName())
                .redirectOutput(pipe.toFile())
                .redirectError(Redirect.DISCARD)
                .start();
        try {
            await().atMost(1, MINUTES).until(() -> Files.readString(pipe).contains("OutOfMemory"));

            assertThat(Files.readAllLines(collections))
                    .filteredOn(line -> line.contains("Pause Full"))
                    .hasSizeLessThan(40);
            assertThat(Files.readString(pipe)).doesNotContain("neighbour");
        } finally {
            worker.destroyForcibly().waitFor();
        }
    }

    static final class LeakingWorker {
        private static volatile byte[] garbage = {};

        public static void main(String[] arguments) {
            MemoryGuard guard = new MemoryGuard(Pipe.toNode());
            Thread.setDefaultUncaughtExceptionHandler(guard);
            Threads.daemon("connect-heap", guard::watchHeap).start();
            for (int neighbour = 0; neighbour < NEIGHBOURS; neighbour++) {
                run(guard, "neighbour", () -> {
                    garbage = new byte[garbage.length % 256 + 8192];
                    Threads.pause(100);
                });
            }
            List<byte[]> retained = new ArrayList<>();
            run(guard, "leak", () -> retained.add(new byte[1024]));
        }

        private static void run(MemoryGuard guard, String connector, Runnable step) {
            Runnable forever = () -> {
                while (true) {
                    step.run();
                }
            };
            Thread.ofPlatform()
                    .group(guard.groupOf(connector))
                    .daemon(false)
                    .start(() -> guard.runFor(connector, forever));
        }
    }
}
