package io.ottla.connect.task;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Measures the time that one thread spends in plugin code. Any thread may read it. */
public final class PluginTimer {
    /** Shown as the current call, so that a blocked producer is visible. It does not count as plugin time. */
    public static final String SEND = "send";

    private @Nullable String current;
    private long enteredNanos;
    private long totalNanos;
    /** Milliseconds of a monotonic clock. */
    public static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
    /** Times a call that has a result. */
    public <T> T call(String method, Supplier<T> call) {
        String outer = switchTo(method);
        try {
            return call.get();
        } finally {
            switchTo(outer);
        }
    }
    /** Times a call. */
    public void run(String method, Runnable call) {
        call(method, () -> {
            call.run();
            return method;
        });
    }
    /** The duration of the current call; 0 outside the plugin. */
    public synchronized long currentMs() {
        return current == null ? 0 : (System.nanoTime() - enteredNanos) / 1_000_000;
    }

    /** The method that is running, if any. */
    public synchronized @Nullable String current() {
        return current;
    }

    synchronized long totalMs() {
        return totalNanos / 1_000_000 + (SEND.equals(current) ? 0 : currentMs());
    }

    private synchronized @Nullable String switchTo(@Nullable String method) {
        String previous = current;
        long now = System.nanoTime();
        if (previous != null && !previous.equals(SEND)) {
            totalNanos += now - enteredNanos;
        }
        current = method;
        enteredNanos = now;
        return previous;
    }

    /** Whether a call of this name has been running for this time. */
    public synchronized boolean isIn(String call, long ms) {
        return call.equals(current) && currentMs() >= ms;
    }
}
