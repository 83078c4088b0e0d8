package io.ottla.limits;

/**
 * The heap that a node uses for records that HTTP callers read, and for the responses that carry them. Principals have {@link Shares}
 * of it. The last one that finds room may exceed it by one record. Thread-safe.
 */
public final class ReadMemory implements AutoCloseable {
    /** A record exists as bytes, as a JSON tree and as text, and the text's buffer grows by copying. */
    public static final int COPIES = 4;

    private final Shares shares;

    /** So many bytes. */
    public ReadMemory(long limitBytes) {
        this.shares = new Shares(limitBytes);
    }

    /** Whether the principal may fetch no more. */
    public synchronized boolean isExhaustedFor(String principal) {
        return !shares.hasRoom(principal, 1);
    }

    /** A new account that holds nothing. */
    public Account account(String principal) {
        return new Account(principal);
    }

    /** It has nothing to close. A node keeps what its parts share as {@link AutoCloseable}. */
    @Override
    public void close() {}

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
                bytes = now;
            }
        }

        /** Holds at least this much from now on; false, without a change, if the other accounts leave its principal no room. */
        public boolean tryHold(long atLeast) {
            synchronized (ReadMemory.this) {
                long before = bytes;
                set(0);
                boolean room = shares.hasRoom(principal, Math.max(1, atLeast));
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
