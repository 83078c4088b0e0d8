package io.ottla.http.rest.queue;

import io.ottla.limits.heap.ReadMemory;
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
    private volatile boolean draining;
    private volatile Emptiness emptiness = Emptiness.UNKNOWN;

    /** The number of its running leases. Only its member's thread uses this field and the next three. */
    int leases;

    /** It has let a lease expire. It may hang, so it gets no more records (G5). */
    boolean mayHang;

    /** A record that must run alone is with it, or waits for it. So it gets no records while it holds a lease (G5). */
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

    void setEmptiness(Emptiness why) {
        emptiness = why;
    }

    /** Whether its response has ended. */
    public boolean isClosed() {
        return closed;
    }

    /** Whether it has asked to get no more records. It may still acknowledge those that it holds. */
    public boolean isDraining() {
        return draining;
    }

    void drain() {
        draining = true;
    }

    /** Whether it takes no more records, because it drains or its response has ended. */
    public boolean hasStopped() {
        return closed || draining;
    }

    /** Like {@link #hasStopped}, but it first probes the client's socket. That takes several system calls. */
    boolean probeStopped() {
        if (!closed && hasLeft.getAsBoolean()) {
            close();
        }
        return hasStopped();
    }

    /** Counts the heap that its records take until they are sent. */
    synchronized void setUnsentBytes(long bytes) {
        unsent.set(closed ? 0 : bytes);
    }

    /** Notes that its response has ended. Thread-safe. */
    @Override
    public synchronized void close() {
        closed = true;
        unsent.set(0);
    }
}
