package io.ottla.streams.runtime.thread;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.streams.KafkaStreams;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state of an instance. Tells the listener each change in order and outside any lock, because it may call back. */
final class Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

    /** How long close() waits for a callback, which may be inside System.exit and wait for the caller. */
    private static final long CALLBACK_WAIT_MS = 5000;

    private static final long STOP_POLL_MS = 100;

    private final KafkaStreams.StateListener listener;
    private final Queue<Runnable> notifications = new ConcurrentLinkedQueue<>();
    private final ReentrantLock notifying = new ReentrantLock();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile KafkaStreams.State state = KafkaStreams.State.CREATED;

    Lifecycle(KafkaStreams.StateListener listener) {
        this.listener = listener;
    }

    KafkaStreams.State state() {
        return state;
    }

    /** Returns false for a change that is not allowed. Call {@link #notifyListener} once no lock is held. */
    synchronized boolean move(KafkaStreams.State next) {
        KafkaStreams.State old = state;
        if (old == next || !old.isValidTransition(next)) {
            return false;
        }
        state = next;
        notifications.add(() -> listener.onChange(next, old));
        return true;
    }

    void notifyListener() {
        while (!notifications.isEmpty() && notifying.tryLock()) {
            try {
                Optional.ofNullable(notifications.poll()).ifPresent(Runnable::run);
            } catch (Exception e) {
                LOG.error("The state listener failed", e);
            } finally {
                notifying.unlock();
            }
        }
    }

    boolean calledFromListener() {
        return notifying.isHeldByCurrentThread();
    }

    /** Enters a final state. */
    void end(KafkaStreams.State done) {
        try {
            move(done);
            notifyListener();
        } finally {
            stopped.countDown();
        }
    }

    /** Returns whether the instance has stopped. */
    boolean awaitEnd(long timeoutMs) throws InterruptedException {
        long leftMs = timeoutMs > CALLBACK_WAIT_MS && ExitCalls.fromCallback() ? CALLBACK_WAIT_MS : timeoutMs;
        // A stream thread that is stuck in the listener never ends, so its end is not awaited either.
        for (long listeningMs = 0; leftMs > 0 && listeningMs < CALLBACK_WAIT_MS; leftMs -= STOP_POLL_MS) {
            if (stopped.await(Math.min(leftMs, STOP_POLL_MS), TimeUnit.MILLISECONDS)) {
                return true;
            }
            listeningMs = notifying.isLocked() ? listeningMs + STOP_POLL_MS : 0;
        }
        return state.hasCompletedShutdown();
    }
}
