package io.ottla.actors.partition;

import io.ottla.actors.reply.WakeUps;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the flushes that share an fsync of the write-ahead log. The flush thread is woken once, when the partition actors have ended their
 * round. It wakes their thread once, when it has run all queued flushes. The queue holds at most one flush of each log. Thread-safe.
 */
public final class FlushRounds implements Executor {
    private final Queue<Runnable> flushes = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Executor thread;
    private final Runnable gather;
    private final Runnable wake = this::wake;

    /** Creates an executor that runs its rounds on this single thread. {@code gather} may wait there for more flushes before a round. */
    public FlushRounds(Executor thread, Runnable gather) {
        this.gather = gather;
        this.thread = thread;
    }

    @Override
    public void execute(Runnable flush) {
        flushes.add(flush);
        WakeUps.soon(wake);
    }

    private void wake() {
        if (!flushes.isEmpty() && scheduled.compareAndSet(false, true)) {
            try {
                thread.execute(this::round);
            } catch (RejectedExecutionException closed) {
                // The logs are closed, so their flushes only release files.
                round();
            }
        }
    }

    private void round() {
        gather.run();
        scheduled.set(false);
        List<Runnable> round = new ArrayList<>();
        for (Runnable flush = flushes.poll(); flush != null; flush = flushes.poll()) {
            round.add(flush);
        }
        WakeUps.after(() -> round.forEach(Runnable::run));
    }
}
