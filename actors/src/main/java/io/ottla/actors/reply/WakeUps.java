package io.ottla.actors.reply;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wake-ups that a thread owes to other threads while it works on many partitions. It makes them together afterwards, so that
 * each other thread wakes once and finds all its work. Thread-safe.
 *
 * <p>A wake-up must hold back nothing but itself. It sets a flag such as "already scheduled" only when it runs. Otherwise a thread
 * that waits for its disk would keep the threads of other disks from waking anybody (safety rule R8).
 */
public final class WakeUps {
    private static final Logger LOG = LoggerFactory.getLogger(WakeUps.class);
    private static final ThreadLocal<@Nullable WakeUps> COLLECTING = new ThreadLocal<>();

    /** Bounded by the work between two calls of {@link #flush}. */
    private final Queue<Runnable> owed = new ConcurrentLinkedQueue<>();

    /** Runs the wake-up after this thread's current work if the thread collects wake-ups, else at once. It must not block. */
    public static void soon(Runnable wakeUp) {
        WakeUps collecting = COLLECTING.get();
        if (collecting == null) {
            wakeUp.run();
        } else {
            collecting.owed.add(wakeUp);
        }
    }

    /** Runs work that is short and does not block, and then its wake-ups. */
    public static void after(Runnable work) {
        if (COLLECTING.get() != null) {
            work.run();
            return;
        }
        WakeUps wakeUps = new WakeUps();
        try {
            wakeUps.collect(work);
        } finally {
            wakeUps.flush();
        }
    }

    /** Runs the work and keeps its wake-ups until any thread calls {@link #flush}. */
    public void collect(Runnable work) {
        COLLECTING.set(this);
        try {
            work.run();
        } finally {
            COLLECTING.set(null);
        }
    }

    public boolean areOwed() {
        return !owed.isEmpty();
    }

    /** Makes the wake-ups that are owed. */
    public void flush() {
        for (Runnable wakeUp = owed.poll(); wakeUp != null; wakeUp = owed.poll()) {
            try {
                wakeUp.run();
            } catch (RuntimeException failure) {
                LOG.error("waking another thread failed", failure);
            }
        }
    }
}
