package io.ottla.tier.store;

import io.ottla.limits.heap.HeapShare;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Looks at many partitions or folders at once, because each look waits for the store several times. */
public record SideBySide(int threads) {

    /** On the caller's thread. */
    public static final SideBySide ONE_BY_ONE = new SideBySide(1);

    /** The listing of a year of hourly segments. */
    private static final long BYTES_EACH = 5 << 20;

    private static final int MOST_THREADS = 64;

    /** One look. */
    public interface Look<T, R> {
        /** It may run on any thread. */
        R at(T item) throws IOException;
    }

    /** As many at once as the node's heap allows. */
    public static SideBySide ofNode() {
        return new SideBySide(HeapShare.ONE_TIER_JOB.count(BYTES_EACH, MOST_THREADS));
    }

    /** The results in the order of the items. The first failure in that order is thrown, and no further look begins. */
    public <T, R> List<R> all(List<T> items, Look<T, R> look) throws IOException {
        List<R> results = new ArrayList<>();
        if (Math.min(threads, items.size()) <= 1) {
            for (T item : items) {
                results.add(look.at(item));
            }
            return results;
        }
        ExecutorService pool = Executors.newFixedThreadPool(Math.min(threads, items.size()), task -> {
            Thread thread = new Thread(task, "ottla-tier-look");
            thread.setDaemon(true);
            return thread;
        });
        List<Future<R>> looks =
                items.stream().map(item -> pool.submit(() -> look.at(item))).toList();
        try {
            for (Future<R> one : looks) {
                results.add(one.get());
            }
            return results;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw failure.getCause() instanceof IOException ofStore ? ofStore : new IOException(failure.getCause());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        } finally {
            looks.forEach(one -> one.cancel(false));
            pool.shutdown();
        }
    }
}
