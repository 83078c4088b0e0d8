package io.ottla.limits.heap;

import java.util.HashMap;
import java.util.Map;

/** What one component has charged to the {@link HeapAccount}. Closing it gives all of that back. Thread-safe. */
public final class Tally implements AutoCloseable {
    private final HeapAccount account;
    private final Map<Holder, Long> charged = new HashMap<>();
    private volatile long bytes;
    private boolean closed;

    Tally(HeapAccount account) {
        this.account = account;
    }

    /** The account that it charges. */
    public HeapAccount account() {
        return account;
    }

    /** The holder has this much more; less if it is negative. Does nothing once the tally is closed. */
    public synchronized void add(Holder holder, long more) {
        if (more != 0 && !closed) {
            charged.merge(holder, more, (before, added) -> before + added == 0 ? null : before + added);
            bytes = bytes + more;
            account.add(holder, more);
        }
    }

    /** These holders have exactly so much, and no other has anything. */
    public synchronized void set(Map<Holder, Long> counted) {
        Map<Holder, Long> changes = new HashMap<>(counted);
        charged.forEach((holder, before) -> changes.merge(holder, -before, Long::sum));
        changes.forEach(this::add);
    }

    /** What all its holders have. */
    public long bytes() {
        return bytes;
    }

    @Override
    public synchronized void close() {
        set(Map.of());
        closed = true;
        account.forget(this);
    }
}
