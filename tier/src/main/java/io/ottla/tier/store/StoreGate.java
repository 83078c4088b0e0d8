package io.ottla.tier.store;

import io.ottla.actors.partition.state.ByteRate;
import io.ottla.actors.time.Uptime;
import io.ottla.tier.state.RequestLimit;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The one way of a node to its store. It opens the store at the first request, and orders, paces and counts all requests. Any thread. */
public final class StoreGate implements AutoCloseable {
    private final Opener opener;
    private final Rate copyRate;
    private final Rate fetchRate;
    private final StoreTraffic traffic = new StoreTraffic();
    private final RequestLimit limit = new RequestLimit();
    private final NavigableMap<Priority, Integer> waiting = new TreeMap<>();
    private final Object opening = new Object();
    private volatile @Nullable ObjectStore store;
    private boolean closed;

    /** Opens the store that a node's settings name. It may block. */
    public interface Opener {
        /** Fails with REFUSED if the settings are wrong. */
        ObjectStore open() throws IOException;
    }

    private record Rate(ByteRate paid, LongSupplier bytesPerSecond) {}

    /** The rates are in bytes per second, and are asked for with every request. */
    public StoreGate(Opener opener, LongSupplier copyRate, LongSupplier fetchRate) {
        this.opener = opener;
        this.copyRate = new Rate(new ByteRate(), copyRate);
        this.fetchRate = new Rate(new ByteRate(), fetchRate);
    }

    /** The store, for work of this priority. */
    public ObjectStore at(Priority priority) {
        return new ObjectStore() {
            @Override
            public void put(String key, Content content) throws IOException {
                pace(copyRate, content.length());
                pass("put", priority, content.length(), open -> open.put(key, content));
            }

            @Override
            public void get(String key, OutputStream target) throws IOException {
                pass("get", priority, 0, open -> open.get(key, target));
            }

            @Override
            public void get(String key, long position, long length, OutputStream target) throws IOException {
                pace(fetchRate, length);
                pass("get", priority, length, open -> open.get(key, position, length, target));
            }

            @Override
            public void list(String folder, Consumer<StoredObject> visitor) throws IOException {
                pass("list", priority, 0, open -> open.list(folder, visitor));
            }

            @Override
            public List<String> folders(String folder) throws IOException {
                List<String> names = new ArrayList<>();
                pass("list", priority, 0, open -> names.addAll(open.folders(folder)));
                return names;
            }

            @Override
            public void delete(String key) throws IOException {
                pass("delete", priority, 0, open -> open.delete(key));
            }

            @Override
            public void close() {
                // The gate owns the store.
            }
        };
    }

    /** The requests so far. */
    public StoreTraffic traffic() {
        return traffic;
    }

    private interface Request {
        void run(ObjectStore open) throws IOException;
    }

    private void pass(String operation, Priority priority, long bytes, Request request) throws IOException {
        enter(priority);
        long beganNanos = System.nanoTime();
        String status = "aborted";
        boolean throttled = false;
        try {
            request.run(opened());
            status = StoreTraffic.OK;
        } catch (StoreException failure) {
            status = failure.kind().name().toLowerCase(Locale.ROOT);
            throttled = failure.kind() == StoreException.Kind.THROTTLED;
            throw failure;
        } finally {
            leave(throttled);
            long moved = status.equals(StoreTraffic.OK) ? bytes : 0;
            traffic.add(operation, priority, status, moved, System.nanoTime() - beganNanos);
        }
    }

    private ObjectStore opened() throws IOException {
        synchronized (opening) {
            ObjectStore open = store;
            if (open == null) {
                open = opener.open();
                store = open;
            }
            return open;
        }
    }

    private synchronized void pace(Rate rate, long bytes) throws StoreException {
        long waitMs = rate.paid().waitMs(rate.bytesPerSecond().getAsLong(), Uptime.ms());
        while (waitMs > 0) {
            await(waitMs);
            waitMs = rate.paid().waitMs(rate.bytesPerSecond().getAsLong(), Uptime.ms());
        }
        if (rate.bytesPerSecond().getAsLong() < Long.MAX_VALUE) {
            rate.paid().moved(bytes, rate.bytesPerSecond().getAsLong(), Uptime.ms());
        }
    }

    private synchronized void enter(Priority priority) throws StoreException {
        waiting.merge(priority, 1, Integer::sum);
        try {
            while (closed || !limit.hasRoom() || isOutranked(priority)) {
                await(0);
            }
            limit.began();
        } finally {
            waiting.computeIfPresent(priority, (same, count) -> count == 1 ? null : count - 1);
            notifyAll();
        }
    }

    private boolean isOutranked(Priority priority) {
        return waiting.lowerKey(priority) != null;
    }

    @SuppressWarnings("WaitNotInLoop") // the callers loop
    private synchronized void await(long ms) throws StoreException {
        try {
            if (!closed) {
                wait(ms);
                return;
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        throw new StoreException(StoreException.Kind.UNAVAILABLE, "the node is stopping");
    }

    private synchronized void leave(boolean throttled) {
        limit.ended(throttled);
        notifyAll();
    }

    /** Refuses all further requests. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        ObjectStore open = store;
        if (open != null) {
            open.close();
        }
    }
}
