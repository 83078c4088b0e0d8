package io.ottla.connect.node;

import io.ottla.parts.worker.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats blocking jobs, each on its own thread. A failure is logged when it differs from the job's previous one. */
final class Periodic implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Periodic.class);

    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    void every(long delayMs, String name, Runnable job) {
        start(name, () -> repeat(delayMs, name, job, false));
    }

    /** The job's thread ends with its first success. */
    void untilSuccess(long delayMs, String name, Runnable job) {
        start(name, () -> repeat(delayMs, name, job, true));
    }

    private synchronized void start(String name, Runnable loop) {
        Thread thread = Threads.daemon("connect-" + name, loop);
        threads.add(thread);
        thread.start();
    }

    private void repeat(long delayMs, String name, Runnable job, boolean once) {
        String lastFailure = "";
        while (!closed) {
            try {
                job.run();
                if (once) {
                    return;
                }
                lastFailure = "";
            } catch (RuntimeException e) {
                String failure = Objects.requireNonNullElse(e.getMessage(), e.toString());
                if (!closed && !failure.equals(lastFailure)) {
                    log.warn("Connect retries its {} job: {}", name, failure);
                }
                lastFailure = failure;
            }
            try {
                Threads.pause(delayMs);
            } catch (InterruptException closing) {
                return;
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
