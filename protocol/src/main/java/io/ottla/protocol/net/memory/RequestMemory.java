package io.ottla.protocol.net.memory;

import java.util.concurrent.atomic.AtomicLong;

/** One budget of bytes, and the requests that wait for it. Thread-safe; takes no lock while nobody waits. */
public final class RequestMemory {
    private final long limitBytes;
    private final AtomicLong heldBytes = new AtomicLong();
    private final ReservationQueue waiting = new ReservationQueue();
    private volatile boolean awaited;

    public RequestMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Takes the bytes if nobody waits and they fit. Any amount fits into an unused budget. */
    public boolean tryHold(long bytes) {
        return !awaited && holdIfFits(bytes);
    }

    /** Whether nobody waits and half of the budget would stay free beside these bytes. */
    public boolean canSpare(long bytes) {
        return !awaited && heldBytes.get() + bytes <= limitBytes / 2;
    }

    private boolean holdIfFits(long bytes) {
        long held = heldBytes.get();
        while (held == 0 || held + bytes <= limitBytes) {
            if (heldBytes.compareAndSet(held, held + bytes)) {
                return true;
            }
            held = heldBytes.get();
        }
        return false;
    }

    public void hold(long bytes) {
        heldBytes.addAndGet(bytes);
    }

    public void release(long bytes) {
        long held = heldBytes.addAndGet(-bytes);
        if (held < 0) {
            throw new IllegalStateException("released " + -held + " bytes of request memory that nobody held");
        }
        if (awaited) {
            grant();
        }
    }

    /** Whether the limit is reached. */
    public boolean exhausted() {
        return heldBytes.get() >= limitBytes;
    }

    public long heldBytes() {
        return heldBytes.get();
    }

    /** Queues for the bytes. {@code onGranted} runs once they are held, possibly at once, on any thread; it must not block. */
    public synchronized ReservationQueue.Entry enqueue(long bytes, Runnable onGranted) {
        ReservationQueue.Entry entry = waiting.add(bytes, onGranted);
        // Set before the held bytes are read, so that a concurrent release is not missed.
        awaited = true;
        grant();
        return entry;
    }

    /** Leaves the queue, or releases the bytes if they were granted already. */
    public synchronized void cancel(ReservationQueue.Entry entry) {
        if (waiting.remove(entry)) {
            grant();
        } else {
            release(entry.bytes());
        }
    }

    /** Whether any request waits. */
    public boolean isAwaited() {
        return awaited;
    }

    private synchronized void grant() {
        waiting.grant(this::holdIfFits);
        awaited = !waiting.isEmpty();
    }
}
