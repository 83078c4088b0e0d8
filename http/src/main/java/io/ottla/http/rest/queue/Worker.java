package io.ottla.http.rest.queue;

import io.ottla.limits.ReadMemory;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One long poll or one stream. Its leases outlive it. */
public final class Worker implements AutoCloseable {
    final QueueId queue;

    final OptionalInt leaseMs;
    private final int maxLeases;
    private final BooleanSupplier hasLeft;
    private final ReadMemory.Account unsent;
    private volatile boolean closed;
    private volatile Emptiness emptiness = Emptiness.UNKNOWN;

    /** Only the thread of the worker's member uses these four. */
    int leases;

    /** It has let a lease expire. It may hang, so it gets no more records (G5). */
    boolean silent;

    /** A record on its last delivery is with it, or waits for it. So it gets nothing while it holds a lease (G5). */
    boolean alone;

    @Nullable
    LeaseRequest parked;

    Worker(QueueId queue, int maxLeases, OptionalInt leaseMs, BooleanSupplier hasLeft, ReadMemory.Account unsent) {
        this.queue = queue;
        this.maxLeases = maxLeases;
        this.leaseMs = leaseMs;
        this.hasLeft = hasLeft;
        this.unsent = unsent;
    }

    /** How many more leases it may hold. */
    int room() {
        return alone && leases > 0 ? 0 : maxLeases - leases;
    }

    /** Why its last lease request has got nothing. */
    public Emptiness emptiness() {
        return emptiness;
    }

    void gotNothing(Emptiness why) {
        emptiness = why;
    }

    /** Whether its response has ended. */
    public boolean isClosed() {
        return closed;
    }

    /** Looks at the client's socket, which takes several system calls. */
    boolean isGone() {
        if (!closed && hasLeft.getAsBoolean()) {
            close();
        }
        return closed;
    }

    /** Counts the heap that its records take until they are sent. */
    synchronized void holds(long bytes) {
        unsent.set(closed ? 0 : bytes);
    }

    /** Its response has ended. Thread-safe. */
    @Override
    public synchronized void close() {
        closed = true;
        unsent.set(0);
    }
}
