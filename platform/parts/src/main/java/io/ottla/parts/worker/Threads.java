package io.ottla.parts.worker;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.InterruptException;

/** Creates daemon threads and bounded pools for blocking work. */
public final class Threads {
    /** The group of the threads that belong to no plugin. */
    public static final ThreadGroup SHARED = new ThreadGroup("ottla-parts");

    private Threads() {}

    /** A thread that is not yet started. It inherits the context class loader, and no thread-local values. */
    public static Thread daemon(String name, Runnable work) {
        return daemon(SHARED, name, work);
    }

    /** Like {@link #daemon(String, Runnable)}, but the thread is in the given group. */
    public static Thread daemon(ThreadGroup group, String name, Runnable work) {
        Thread thread = new Thread(group, work, name, 0, false);
        // Newer JDKs would give it the system's loader.
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        thread.setDaemon(true);
        return thread;
    }

    /** A pool that has no threads while it is idle, and rejects work when its queue is full. */
    public static ExecutorService pool(String name, int threads, int queued) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(queued), work -> daemon(name, work));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** A monotonic time in ms. */
    public static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Waits, or throws Kafka's InterruptException. */
    public static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }
}
