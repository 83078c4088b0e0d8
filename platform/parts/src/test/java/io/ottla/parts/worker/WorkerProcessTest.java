package io.ottla.parts.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.web.health.Health;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs real child JVMs. */
@Timeout(120)
class WorkerProcessTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    /** Reports its process id and its heap, and leaves a file when it is stopped. */
    public static final class Sample implements Worker {
        private Path stopped;

        @Override
        public String start(Map<String, String> settings) {
            stopped = Path.of(Objects.requireNonNull(settings.get("stopped"), "no file is set"));
            return ProcessHandle.current().pid() + " " + (Runtime.getRuntime().maxMemory() >> 20);
        }

        @Override
        public void stop() {
            try {
                Files.writeString(stopped, "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Plays the node: a process that has a worker and never closes it. */
    public static final class Parent implements Worker {
        @Override
        public String start(Map<String, String> settings) {
            address(new WorkerProcess("inner", Sample.class, 32, settings));
            return Long.toString(ProcessHandle.current().pid());
        }

        @Override
        public void stop() {}
    }

    @Test
    void startsAtFirstUseRestartsAndStops() {
        ProcessHandle second;
        try (WorkerProcess worker = worker(Sample.class)) {
            assertThat(ProcessHandle.current()
                            .children()
                            .filter(child -> child.info().command().orElse("").endsWith("java")))
                    .isEmpty();
            String first = address(worker);
            assertThat(Integer.parseInt(first.split(" ")[1])).isBetween(40, 48);
            process(worker).destroyForcibly();
            await().atMost(SOON).until(() -> !address(worker).equals(first));
            assertThat(worker.check()).isEqualTo(Health.ready());
            second = process(worker);
        }
        assertThat(second.isAlive()).isFalse();
        assertThat(folder.resolve("stopped")).exists();
    }

    @Test
    void stopsWhenItsNodeIsKilled() {
        try (WorkerProcess node = worker(Parent.class)) {
            process(node).destroyForcibly();
            await().atMost(SOON).until(() -> Files.exists(folder.resolve("stopped")));
        }
    }

    @Test
    void reportsAFailedStart() {
        try (WorkerProcess worker = new WorkerProcess("sample", Sample.class, 32, Map.of())) {
            assertThatThrownBy(() -> address(worker)).hasMessageContaining("sample exited with code 1");
            assertThat(worker.check()).isInstanceOf(Health.NotReady.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"0,1,250", "250,1,500", "16000,1,30000", "30000,120,250"})
    void thePauseDoublesUntilAWorkerStaysUp(long lastMillis, long uptimeSeconds, long expected) {
        assertThat(WorkerProcess.nextPause(Duration.ofMillis(lastMillis), Duration.ofSeconds(uptimeSeconds)))
                .hasMillis(expected);
    }

    private WorkerProcess worker(Class<? extends Worker> type) {
        return new WorkerProcess(
                "sample", type, 48, Map.of("stopped", folder.resolve("stopped").toString()));
    }

    private static ProcessHandle process(WorkerProcess worker) {
        return ProcessHandle.of(Long.parseLong(address(worker).split(" ")[0])).orElseThrow();
    }

    private static String address(WorkerProcess worker) {
        return worker.address().toCompletableFuture().join();
    }
}
