package io.ottla.protocol.net;

import io.ottla.protocol.api.ClientConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The timers of a connection's requests. Almost all are cancelled, so they share one alarm on the event loop, which a
 * cancellation leaves set. Closing the connection cancels all but the lasting ones, so that long waits of a disconnected client hold no memory.
 * Thread-safe.
 */
final class ConnectionTimers {
    /** Longer delays would overflow in nanoseconds. */
    private static final long MAX_DELAY_MS = TimeUnit.DAYS.toMillis(36_500);

    private final ScheduledExecutorService eventLoop;
    private final LongSupplier nanoTime;
    private final long originNanos;
    private final Set<Timer> pending = new LinkedHashSet<>(2);
    private @Nullable ScheduledFuture<?> alarm;
    private long alarmNanos = Long.MAX_VALUE;
    private boolean closed;

    /** {@code nanoTime} is the event loop's clock. */
    ConnectionTimers(ScheduledExecutorService eventLoop, LongSupplier nanoTime) {
        this.eventLoop = eventLoop;
        this.nanoTime = nanoTime;
        this.originNanos = nanoTime.getAsLong();
    }

    ClientConnection.Cancellable schedule(Runnable task, long delayMs) {
        return schedule(task, delayMs, false);
    }

    ClientConnection.Cancellable scheduleEvenIfClosed(Runnable task, long delayMs) {
        return schedule(task, delayMs, true);
    }

    private synchronized Timer schedule(Runnable task, long delayMs, boolean lasting) {
        Timer timer = new Timer(task, now() + TimeUnit.MILLISECONDS.toNanos(Math.min(delayMs, MAX_DELAY_MS)), lasting);
        if (lasting || !closed) {
            pending.add(timer);
            ringBy(timer.dueNanos);
        }
        return timer;
    }

    synchronized void close() {
        closed = true;
        pending.removeIf(timer -> !timer.lasting);
        if (pending.isEmpty()) {
            clearAlarm();
        }
    }

    private void ringBy(long dueNanos) {
        if (dueNanos < alarmNanos) {
            clearAlarm();
            alarmNanos = dueNanos;
            alarm = eventLoop.schedule(this::ring, dueNanos - now(), TimeUnit.NANOSECONDS);
        }
    }

    private void clearAlarm() {
        if (alarm != null) {
            alarm.cancel(false);
        }
        alarm = null;
        alarmNanos = Long.MAX_VALUE;
    }

    private void ring() {
        for (Timer timer : due()) {
            // An earlier task may have cancelled it.
            if (remove(timer)) {
                timer.task.run();
            }
        }
    }

    /** The timers that are due, earliest first. Sets the alarm for the others. */
    private synchronized List<Timer> due() {
        clearAlarm();
        long now = now();
        long next = Long.MAX_VALUE;
        List<Timer> due = new ArrayList<>();
        for (Timer timer : pending) {
            if (timer.dueNanos <= now) {
                due.add(timer);
            } else {
                next = Math.min(next, timer.dueNanos);
            }
        }
        ringBy(next);
        due.sort(Comparator.comparingLong(timer -> timer.dueNanos));
        return due;
    }

    private synchronized boolean remove(Timer timer) {
        return pending.remove(timer);
    }

    private long now() {
        return nanoTime.getAsLong() - originNanos;
    }

    /** One task, which must not throw. */
    private final class Timer implements ClientConnection.Cancellable {
        private final Runnable task;
        private final long dueNanos;
        private final boolean lasting;

        Timer(Runnable task, long dueNanos, boolean lasting) {
            this.lasting = lasting;
            this.task = task;
            this.dueNanos = dueNanos;
        }

        @Override
        public void cancel() {
            remove(this);
        }
    }
}
