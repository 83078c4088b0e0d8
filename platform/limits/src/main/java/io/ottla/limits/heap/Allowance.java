package io.ottla.limits.heap;

import java.util.concurrent.atomic.AtomicLong;

/** A share of work whose bytes are taken before they are allocated, and given back afterwards. Thread-safe. */
public final class Allowance {
    /** The lists of groups, offsets and transactional ids. */
    public static final Allowance LISTS = new Allowance(HeapShare.LISTS, HeapShare.LISTS.bytes());

    private final AtomicLong taken = new AtomicLong();
    private final WorkMeters.Meter<?> meter;

    /** Nothing is taken yet. */
    public Allowance(HeapShare share, long mostBytes) {
        this.meter = HeapAccount.OF_PROCESS.work().meter(share, mostBytes, taken, AtomicLong::get);
    }

    /** Takes the bytes if there is room for them. */
    public boolean tryTake(long bytes) {
        boolean fits = meter.allows(taken.addAndGet(bytes));
        if (!fits) {
            giveBack(bytes);
        }
        return fits;
    }

    /** Takes as many of the wanted bytes as there is room for, and at least {@code least}. Returns how many it took. */
    public synchronized long takeUpTo(long wanted, long least) {
        long bytes = Math.min(wanted, Math.max(least, meter.limit() - taken.get()));
        taken.addAndGet(bytes);
        return bytes;
    }

    /** Ends the use of bytes that were taken. */
    public void giveBack(long bytes) {
        taken.addAndGet(-bytes);
    }
}
