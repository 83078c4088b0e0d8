package io.ottla.connect.task;

import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;

/** The requests and resources of a run, as its task's loop sees them. */
public interface RunControl {
    /** Unwinds a run in the middle of its work. It is not a failure. Unless the task is stopping, its next run follows. */
    final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Closes the resource when the run ends, in reverse order. For the run's own thread. */
    <T extends AutoCloseable> T own(T resource);

    /** Runs the action when the run ends, in the same order as {@link #own}. */
    void atEnd(Runnable action);

    /** Runs the action on the thread that asks for a stop. It must not block. */
    void onStop(Runnable action);

    /** Closes the producer when the run ends or is abandoned. Unsent records are dropped. */
    Producer<byte[], byte[]> ownProducer(Producer<byte[], byte[]> producer);

    /** A place for a plugin's own metrics. */
    PluginMetricsImpl pluginMetrics(Map<String, String> tags);

    /** Waits until the time has passed or another thread makes a request. */
    void await(long millis);

    /** Whether an earlier run has failed. */
    boolean isRetry();

    /** Whether a pause is requested. */
    boolean isPaused();

    /** Whether a stop is requested. */
    boolean isStopping();

    /** Whether a successor may be running already. */
    boolean isAbandoned();

    /** The timer of plugin calls. */
    PluginTimer timer();
}
