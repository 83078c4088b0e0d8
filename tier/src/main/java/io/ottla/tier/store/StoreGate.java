package io.ottla.tier.store;

import io.ottla.actors.partition.state.ByteRate;
import io.ottla.actors.time.Uptime;
import io.ottla.tier.state.RequestLimit;
import io.ottla.tier.state.RequestLimit.Outcome;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The one way of a node to its store. It opens the store at the first request, and orders, paces and counts all requests. Any thread. */
public final class StoreGate implements AutoCloseable {
    /** Smaller objects, such as manifests, never wait for the uploads of larger ones. */
    private static final long LARGE_BYTES = 256 << 10;

    /** The most that S3 deletes in one request. */
    private static final int KEYS_AT_ONCE = 1_000;

    private static final int FIRST_UPLOADS = 4;

    /** More uploads begin only while each takes at most so long. */
    private static final long QUICK_UPLOAD_MS = 30_000;

    private static final long TELL_WAITING_MS = 1_000;

    private final Opener opener;
    private final Rate copyRate;
    private final Rate fetchRate;
    private final StoreTraffic traffic = new StoreTraffic();
    private final RequestLimit limit = new RequestLimit(RequestLimit.MOST);
    private final RequestLimit uploads = new RequestLimit(FIRST_UPLOADS);

    /** The large uploads that wait, in their order. */
    private final Queue<Thread> uploaders = new ArrayDeque<>();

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
                if (content.length() < LARGE_BYTES || priority == Priority.RELAY) {
                    send(priority, key, content);
                } else {
                    sendInTurn(priority, key, content);
                }
            }

            @Override
            public void get(String key, OutputStream target) throws IOException {
                pass("get", priority, 0, open -> open.get(key, target));
            }

            @Override
            public void get(String key, long position, long length, OutputStream target) throws IOException {
                pace(priority, fetchRate, length);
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
            public void deleteAll(List<String> keys) throws IOException {
                for (int from = 0; from < keys.size(); from += KEYS_AT_ONCE) {
                    List<String> some = keys.subList(from, Math.min(keys.size(), from + KEYS_AT_ONCE));
                    pass("delete", priority, 0, open -> open.deleteAll(some));
                }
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

    /** Waits between two attempts, for up to half as long again, so that requests which failed together do not return together. */
    public synchronized void pause(long ms) throws StoreException {
        long untilMs = Uptime.ms() + ms + ThreadLocalRandom.current().nextLong(ms / 2 + 1);
        for (long leftMs = ms; leftMs > 0; leftMs = untilMs - Uptime.ms()) {
            await(leftMs);
        }
    }

    private void send(Priority priority, String key, Content content) throws IOException {
        pace(priority, copyRate, content.length());
        pass("put", priority, content.length(), open -> open.put(key, content));
    }

    /** Uploads have a limit of their own, because on a slow link they would hold all of the common one for minutes. */
    private void sendInTurn(Priority priority, String key, Content content) throws IOException {
        awaitTurn(content);
        long beganMs = Uptime.ms();
        Outcome outcome = Outcome.SLOW;
        try {
            send(priority, key, content);
            outcome = Uptime.ms() - beganMs <= QUICK_UPLOAD_MS ? Outcome.QUICK : Outcome.SLOW;
        } catch (StoreException failure) {
            outcome = failure.isTimeout() ? Outcome.OVERLOAD : Outcome.SLOW;
            throw failure;
        } finally {
            leave(uploads, outcome);
        }
    }

    private synchronized void awaitTurn(Content content) throws IOException {
        Thread own = Thread.currentThread();
        uploaders.add(own);
        try {
            while (!uploads.hasRoom() || !own.equals(uploaders.peek())) {
                await(TELL_WAITING_MS);
                content.waiting();
            }
            uploads.began();
        } finally {
            uploaders.remove(own);
            notifyAll();
        }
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
            leave(limit, throttled ? Outcome.OVERLOAD : Outcome.QUICK);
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

    private synchronized void pace(Priority priority, Rate rate, long bytes) throws StoreException {
        if (priority == Priority.RELAY) {
            return;
        }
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
            while (closed || (priority != Priority.RELAY && (!limit.hasRoom() || isOutranked(priority)))) {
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

    private synchronized void leave(RequestLimit left, Outcome outcome) {
        left.ended(outcome);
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
