package io.ottla.limits.heap;

/** What one thing takes of a held share, and who pays for it. Thread-safe. */
public final class Charge implements AutoCloseable {
    private final Tally tally;
    private Holder holder;
    private long bytes;
    private boolean closed;

    /** Nothing is charged yet. */
    public Charge(Tally tally, Holder holder) {
        this.tally = tally;
        this.holder = holder;
    }

    /** Who pays. */
    public synchronized Holder holder() {
        return holder;
    }

    /** The account that is charged. */
    public HeapAccount account() {
        return tally.account();
    }

    /** The thing takes this much from now on. */
    public synchronized void set(long now) {
        if (now != bytes && !closed) {
            tally.add(holder, now - bytes);
            bytes = now;
        }
    }

    /** The thing takes this much from now on, unless the account refuses what that adds. */
    public synchronized boolean trySet(long now) {
        boolean admitted =
                bytes == 0 ? account().admits(holder, now) : account().admitsGrowth(holder, now - bytes);
        if (admitted) {
            set(now);
        }
        return admitted;
    }

    /** Another holder pays from now on. */
    public synchronized void moveTo(Holder next) {
        long moved = bytes;
        set(0);
        holder = next;
        set(moved);
    }

    /** The thing is gone, and takes nothing whatever is set later. */
    @Override
    public synchronized void close() {
        set(0);
        closed = true;
    }
}
