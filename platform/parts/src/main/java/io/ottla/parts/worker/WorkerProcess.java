package io.ottla.parts.worker;

import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supervises the child JVM of one {@link Worker}: starts it at first use, restarts it with a doubling pause, and ends it
 * on close. The worker's output goes to the node's standard error. Thread-safe.
 */
public final class WorkerProcess implements HealthCheck, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(WorkerProcess.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final Duration STABLE_AFTER = Duration.ofMinutes(2);

    private final String name;
    private final ProcessBuilder command;
    private final Map<String, String> settings;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile CompletableFuture<String> address = new CompletableFuture<>();
    private volatile Health health = Health.ready();
    private @Nullable Process process;
    private boolean used;

    /** A worker that is not started yet. It gets this JVM's class path. */
    public WorkerProcess(String name, Class<? extends Worker> worker, int heapMb, Map<String, String> settings) {
        this.name = name;
        this.settings = Map.copyOf(settings);
        command = javaCommand(
                List.of("-Xmx" + heapMb + "m", "-XX:+ExitOnOutOfMemoryError"),
                WorkerMain.class.getName(),
                worker.getName());
    }

    /** The command for a child JVM with this JVM's class path and standard error. */
    public static ProcessBuilder javaCommand(List<String> options, String... mainClassAndArguments) {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path")));
        words.addAll(options);
        Collections.addAll(words, mainClassAndArguments);
        ProcessBuilder command = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);
        // These hold the node's heap size, agents and debug ports.
        command.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return command;
    }

    /** What the running worker, or the next one, returned from {@link Worker#start}. Fails if that start fails. */
    public synchronized CompletionStage<String> address() {
        if (isClosed()) {
            return CompletableFuture.failedFuture(stopped());
        }
        if (!used) {
            used = true;
            Thread supervisor = new Thread(this::supervise, "ottla-" + name);
            supervisor.setDaemon(true);
            supervisor.start();
        }
        return address.copy();
    }

    @Override
    public String name() {
        return name;
    }

    /** Not ready between a failure and the next successful start. */
    @Override
    public Health check() {
        return health;
    }

    static Duration nextPause(Duration last, Duration uptime) {
        return last.isZero() || uptime.compareTo(STABLE_AFTER) >= 0
                ? FIRST_PAUSE
                : Collections.min(List.of(last.multipliedBy(2), LONGEST_PAUSE));
    }

    private void supervise() {
        Duration pause = Duration.ZERO;
        try {
            while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                long start = System.nanoTime();
                CompletableFuture<String> attempt = address;
                String end = name + " " + run(attempt);
                health = Health.notReady(end);
                address = new CompletableFuture<>();
                attempt.completeExceptionally(new IllegalStateException(end));
                pause = nextPause(pause, Duration.ofNanos(System.nanoTime() - start));
                if (!isClosed()) {
                    log.warn("{}; restarting it in {} ms", end, pause.toMillis());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            address.completeExceptionally(stopped());
        }
    }

    /** Runs one process to its end, and returns why it ended. */
    private String run(CompletableFuture<String> ready) throws InterruptedException {
        try {
            Process child = spawn();
            ready.orTimeout(START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).whenComplete((line, failure) -> {
                if (failure != null) {
                    kill(child);
                }
            });
            try (BufferedReader output = child.inputReader()) {
                WorkerMain.write(settings, child.getOutputStream());
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    if (line.startsWith(WorkerMain.READY)) {
                        health = Health.ready();
                        ready.complete(line.substring(WorkerMain.READY.length()));
                    } else {
                        log.info("{}: {}", name, line);
                    }
                }
                return "exited with code " + child.waitFor();
            } finally {
                child.destroyForcibly();
            }
        } catch (IOException e) {
            return "failed: " + e.getMessage();
        }
    }

    private synchronized Process spawn() throws IOException {
        if (isClosed()) {
            throw new IOException("the node is stopping");
        }
        process = command.start();
        return process;
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private IllegalStateException stopped() {
        return new IllegalStateException(name + " is stopped");
    }

    private static void kill(Process child) {
        child.descendants().forEach(ProcessHandle::destroyForcibly);
        child.destroyForcibly();
    }

    /** Asks the worker to stop, and kills it after five seconds. */
    @Override
    public void close() {
        Process child;
        synchronized (this) {
            closed.countDown();
            child = process;
        }
        if (child != null) {
            // Process.destroy would also close the pipes, which the supervisor takes for a failure.
            child.toHandle().destroy();
            child.onExit()
                    .completeOnTimeout(child, WorkerMain.STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            if (child.isAlive()) {
                kill(child);
            }
        }
    }
}
