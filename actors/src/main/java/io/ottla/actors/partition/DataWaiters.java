package io.ottla.actors.partition;

import io.ottla.actors.partition.readers.DataWaiter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The fetches that wait for a replica to grow. Thread-safe. Waiters are woken outside the lock. */
final class DataWaiters {
    /** Finished waiters count towards this limit until they are pruned, so there is always room for half as many live ones. */
    static final int MAX_WAITING = 20_000;

    private final Supplier<@Nullable PartitionView> published;
    private final Deque<Partition.AwaitData> waiting = new ArrayDeque<>(0);

    /** Finished waiters are removed after as many additions as there were waiters, so adding takes constant time on average. */
    private int additionsUntilPrune;

    /** Whoever changes {@code published} must call {@link #wakeDue} or {@link #wakeAll} afterwards. */
    DataWaiters(Supplier<@Nullable PartitionView> published) {
        this.published = published;
    }

    /**
     * Registers a waiter, or wakes it at once if it has something to read or the replica is unreadable.
     *
     * @param timesOut whether the waiter has its own time-out. Beyond {@link #MAX_WAITING}, such a waiter is not queued and just times out
     */
    void add(Partition.AwaitData await, boolean timesOut) {
        if (!enqueueUnlessDue(await, timesOut)) {
            await.waiter().wake();
        }
    }

    /** Returns false if the waiter is due. It reads the view under the lock, so the wake-up of a later view finds this waiter. */
    private synchronized boolean enqueueUnlessDue(Partition.AwaitData await, boolean timesOut) {
        if (isDue(await, published.get())) {
            return false;
        }
        if (--additionsUntilPrune < 0) {
            forgetFinished();
        }
        if (waiting.size() < MAX_WAITING || !timesOut) {
            waiting.add(await);
        }
        return true;
    }

    /** Wakes and removes the waiters that have something to read in this view. */
    void wakeDue(PartitionView view) {
        wake(await -> isDue(await, view));
    }

    void wakeAll() {
        wake(await -> true);
    }

    synchronized void forgetFinished() {
        waiting.removeIf(await -> await.waiter().finished());
        additionsUntilPrune = waiting.size();
    }

    private void wake(Predicate<Partition.AwaitData> due) {
        for (DataWaiter waiter : take(due)) {
            waiter.wake();
        }
    }

    private synchronized List<DataWaiter> take(Predicate<Partition.AwaitData> due) {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<DataWaiter> taken = new ArrayList<>();
        for (int left = waiting.size(); left > 0; left--) {
            Partition.AwaitData await = waiting.remove();
            if (due.test(await)) {
                taken.add(await.waiter());
            } else if (!await.waiter().finished()) {
                waiting.add(await);
            }
        }
        additionsUntilPrune = waiting.size();
        return taken;
    }

    private static boolean isDue(Partition.AwaitData await, @Nullable PartitionView view) {
        if (view == null) {
            return true;
        }
        long limit = await.committedOnly()
                ? view.log().lastStableOffset()
                : view.log().highWatermark();
        return await.offset() < limit;
    }
}
