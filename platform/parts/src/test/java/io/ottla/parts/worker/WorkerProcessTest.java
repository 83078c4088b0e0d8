package io.ottla.parts.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.web.health.Health;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs real child JVMs. */
@Tag("system")
@Tag("part:connect")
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

    /** Creates the folder that its node names. */
    public static final class Hearing implements Worker {
        @Override
        public String start(Map<String, String> settings) {
            return Long.toString(ProcessHandle.current().pid());
        }

        @Override
        public void hear(Map<String, String> news) {
            news.values().forEach(name -> new File(name).mkdir());
        }

        @Override
        public void stop() {}
    }

    /** Never finishes its start. */
    public static final class Stuck implements Worker {
        @Override
        public String start(Map<String, String> settings) {
            return new CompletableFuture<String>().join();
        }

        @Override
        public void stop() {}
    }

    /** Reports for how many seconds its JVM caches a name, and a failed look-up. */
    public static final class Caching implements Worker {
        @Override
        public String start(Map<String, String> settings) {
            return Security.getProperty("networkaddress.cache.ttl") + " "
                    + Security.getProperty("networkaddress.cache.negative.ttl");
        }

        @Override
        public void stop() {}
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
    void aWorkerForgetsTheAddressesOfBrokersAsSoonAsItsNode() {
        try (WorkerProcess worker = worker(Caching.class)) {
            assertThat(address(worker)).isEqualTo("2 1");
        }
    }

    @Test
    void aRestartedWorkerHearsTheNewsAgain() throws IOException {
        Path heard = folder.resolve("heard");
        try (WorkerProcess worker = worker(Hearing.class)) {
            worker.keepTelling(() -> Map.of("folder", heard.toString()));
            ProcessHandle first = process(worker);
            await().atMost(SOON).until(() -> Files.exists(heard));

            first.destroyForcibly();
            first.onExit().join();
            Files.delete(heard);

            await().atMost(SOON).untilAsserted(() -> assertThat(heard).exists());
        }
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
            assertThatThrownBy(() -> address(worker))
                    .hasMessageContaining("sample cannot start")
                    .hasMessageContaining("no file is set");
            assertThat(worker.check()).isInstanceOf(Health.NotReady.class);
        }
    }

    @Test
    void killsAndRestartsAFrozenWorker() throws Exception {
        try (WorkerProcess worker = worker(Sample.class, Duration.ofSeconds(10))) {
            String first = address(worker);
            ProcessHandle frozen = process(worker);
            assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + frozen.pid())
                            .start()
                            .waitFor())
                    .isZero();
            await().atMost(SOON).until(() -> !address(worker).equals(first));
            assertThat(frozen.isAlive()).isFalse();
            assertThat(worker.check()).isEqualTo(Health.ready());
        }
    }

    @Test
    void killsAWorkerThatHangsInItsStart() {
        try (WorkerProcess worker = worker(Stuck.class, Duration.ofSeconds(2))) {
            assertThatThrownBy(() -> address(worker))
                    .hasMessageContaining("sample was killed after 2 s without a response");
        }
    }

    private WorkerProcess worker(Class<? extends Worker> type) {
        return worker(type, ChildJvm.SILENCE_LIMIT);
    }

    private WorkerProcess worker(Class<? extends Worker> type, Duration silenceLimit) {
        return new WorkerProcess(
                "sample", type, 48, Map.of("stopped", folder.resolve("stopped").toString()), silenceLimit);
    }

    private static ProcessHandle process(WorkerProcess worker) {
        return ProcessHandle.of(Long.parseLong(address(worker).split(" ")[0])).orElseThrow();
    }

    private static String address(WorkerProcess worker) {
        return worker.address().toCompletableFuture().join();
    }
}
