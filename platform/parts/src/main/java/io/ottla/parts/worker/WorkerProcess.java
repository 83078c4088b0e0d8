package io.ottla.parts.worker;

import io.ottla.clients.RetryPauses;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one {@link Worker} running in a {@link ChildJvm}: starts it at first use, restarts it after an exit or a hang, and
 * ends it on close. Thread-safe.
 */
public final class WorkerProcess implements HealthCheck, AutoCloseable {
    private static final long FIRST_PAUSE_MS = 250;
    private static final long LONGEST_PAUSE_MS = 30_000;
    private static final long STABLE_AFTER_MS = 120_000;

    private final String name;
    private final ChildJvm.Command command;
    private final WorkerMain.Start start;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile CompletableFuture<String> address = new CompletableFuture<>();
    private volatile Health health = Health.ready();
    private volatile Supplier<Map<String, String>> news = Map::of;
    private @Nullable ChildJvm child;
    private boolean used;

    /** A worker that is not started yet. It gets this JVM's class path. */
    public WorkerProcess(String name, Class<? extends Worker> worker, int heapMb, Map<String, String> settings) {
        this(name, worker, heapMb, settings, ChildJvm.SILENCE_LIMIT);
    }

    WorkerProcess(
            String name,
            Class<? extends Worker> worker,
            int heapMb,
            Map<String, String> settings,
            Duration silenceLimit) {
        this.name = name;
        start = new WorkerMain.Start(worker.getName(), Map.copyOf(settings));
        command = new ChildJvm.Command(
                name,
                WorkerMain.class.getName(),
                List.of("-Xmx" + heapMb + "m", "-XX:+ExitOnOutOfMemoryError"),
                WorkerMain.STOP_TIMEOUT,
                silenceLimit);
    }

    /** What the running worker, or the next one, returned from {@link Worker#start}. Fails if that start fails. */
    public synchronized CompletionStage<String> address() {
        if (isClosed()) {
            return CompletableFuture.failedFuture(stopped());
        }
        if (!used) {
            used = true;
            Threads.daemon("ottla-" + name, this::supervise).start();
        }
        return address.copy();
    }

    /** Sets what the worker {@linkplain Worker#hear hears} every second. The supplier must not block. */
    public void keepTelling(Supplier<Map<String, String>> source) {
        news = source;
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

    private void supervise() {
        RestartTimer restart = new RestartTimer(new RetryPauses(FIRST_PAUSE_MS, LONGEST_PAUSE_MS, STABLE_AFTER_MS));
        try {
            while (!closed.await(restart.remainingMs(), TimeUnit.MILLISECONDS)) {
                long startedMs = Threads.nowMs();
                CompletableFuture<String> attempt = address;
                String end = name + " " + run(attempt);
                health = Health.notReady(end);
                address = new CompletableFuture<>();
                attempt.completeExceptionally(new IllegalStateException(end));
                if (!isClosed()) {
                    restart.exited(end, Threads.nowMs() - startedMs);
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
            ChildJvm running = spawn(ready);
            running.awaitExit();
            return running.exitReason();
        } catch (IOException e) {
            return "failed: " + e.getMessage();
        }
    }

    private synchronized ChildJvm spawn(CompletableFuture<String> ready) throws IOException {
        if (isClosed()) {
            throw new IOException("the node is stopping");
        }
        child = ChildJvm.start(command, (message, pipe) -> {
            if (message instanceof WorkerMain.Serving serving) {
                health = Health.ready();
                ready.complete(serving.address());
                pipe.send(new WorkerMain.News(news.get()));
            }
        });
        child.pipe().send(start);
        return child;
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private IllegalStateException stopped() {
        return new IllegalStateException(name + " is stopped");
    }

    /** Asks the worker to stop, and kills it after five seconds. */
    @Override
    public void close() {
        ChildJvm running;
        synchronized (this) {
            closed.countDown();
            running = child;
        }
        if (running != null) {
            running.stop().join();
        }
    }
}
