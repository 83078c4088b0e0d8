package io.ottla.actors.partition;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The fetches that wait for a replica to grow. Thread-safe. Waiters are woken outside the lock. */
final class DataWaiters {
    /** More waiters than this and the oldest is woken, so that it reads again. */
    static final int MAX_WAITING = 10_000;

    private final Supplier<@Nullable PartitionView> published;
    private final Deque<Partition.AwaitData> waiting = new ArrayDeque<>(0);

    /** Finished waiters are removed when the queue has doubled, so adding takes constant time on average. */
    private int pruneAt;

    /** Whoever changes {@code published} must call {@link #wakeDue} or {@link #wakeAll} afterwards. */
    DataWaiters(Supplier<@Nullable PartitionView> published) {
        this.published = published;
    }

    /** Registers a waiter, or wakes it at once if it has something to read or the replica is unreadable. */
    void add(Partition.AwaitData await) {
        Partition.AwaitData woken = enqueue(await);
        if (woken != null) {
            woken.waiter().wake();
        }
    }

    /** Reads the view under the lock: a later view is followed by a wake-up that finds this waiter. */
    private synchronized Partition.@Nullable AwaitData enqueue(Partition.AwaitData await) {
        if (isDue(await, published.get())) {
            return await;
        }
        if (waiting.size() >= pruneAt) {
            forgetFinished();
        }
        waiting.add(await);
        return waiting.size() > MAX_WAITING ? waiting.remove() : null;
    }

    /** Wakes and forgets those who have something to read in this view. */
    void wakeDue(PartitionView view) {
        wake(await -> isDue(await, view));
    }

    void wakeAll() {
        wake(await -> true);
    }

    synchronized void forgetFinished() {
        waiting.removeIf(await -> await.waiter().finished());
        resized();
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
        resized();
        return taken;
    }

    private void resized() {
        pruneAt = Math.min(MAX_WAITING, 2 * waiting.size());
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
