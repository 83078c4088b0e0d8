package io.ottla.limits.heap;

import io.ottla.limits.fairness.Shares;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that a node uses for records that HTTP callers read, and for the responses that carry them. Principals have {@link Shares}
 * of it. The last one that finds room may exceed it by one record. Thread-safe.
 */
public final class ReadMemory implements AutoCloseable {
    /** A record exists as bytes, as a JSON tree and as text, and the text's buffer grows by copying. */
    public static final int COPIES = 4;

    private final Tally readers = HeapAccount.OF_PROCESS.tally();
    private final Shares shares;
    private final AtomicLong heldBytes = new AtomicLong();
    private final WorkMeters.Meter<?> meter;

    /** So many bytes of {@link HeapShare#READ_RECORDS}. */
    public ReadMemory(long limitBytes) {
        this(HeapShare.READ_RECORDS, limitBytes);
    }

    /** So many bytes of this share. */
    public ReadMemory(HeapShare share, long limitBytes) {
        this.shares = new Shares(limitBytes);
        this.meter = HeapAccount.OF_PROCESS.work().meter(share, limitBytes, heldBytes, AtomicLong::get);
    }

    /** Whether the principal may fetch no more. */
    public synchronized boolean isExhaustedFor(String principal) {
        return !hasRoom(principal, 1);
    }

    private boolean hasRoom(String principal, long more) {
        shares.setLimit(meter.limit());
        return shares.hasRoom(principal, more);
    }

    /** A new account that holds nothing. */
    public Account account(String principal) {
        return new Account(principal);
    }

    /** A new charge for what a stream or a member takes without any record: its buffers, and its state for each partition. */
    public Charge ofReader(String principal) {
        return new Charge(readers, new Holder(HeapShare.HTTP_READERS, principal));
    }

    @Override
    public void close() {
        readers.close();
    }

    /** The bytes of one reader or one response. */
    public final class Account implements AutoCloseable {
        private final String principal;
        private long bytes;

        private Account(String principal) {
            this.principal = principal;
        }

        /** Holds this much from now on. */
        public void set(long now) {
            synchronized (ReadMemory.this) {
                shares.add(principal, now - bytes);
                heldBytes.addAndGet(now - bytes);
                bytes = now;
            }
        }

        /** Holds at least this much from now on; false, without a change, if the other accounts leave its principal no room. */
        public boolean tryHold(long atLeast) {
            synchronized (ReadMemory.this) {
                long before = bytes;
                set(0);
                boolean room = hasRoom(principal, Math.max(1, atLeast));
                set(room ? Math.max(atLeast, before) : before);
                return room;
            }
        }

        @Override
        public void close() {
            set(0);
        }
    }
}
