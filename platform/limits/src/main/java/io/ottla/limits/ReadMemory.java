package io.ottla.limits;

/**
 * The heap that a node uses for records that HTTP callers read, and for the responses that carry them. Principals have {@link Shares}
 * of it. The last one that finds room may exceed it by one record. Thread-safe.
 */
public final class ReadMemory implements AutoCloseable {
    /** A record exists as bytes, as a JSON tree and as text, and the text's buffer grows by copying. */
    public static final int COPIES = 4;

    /** The streams and members themselves may take this part of the heap, and an eighth more for principals who hold little. */
    private static final long READERS_BYTES = Runtime.getRuntime().maxMemory() / 3;

    private final Shares records;
    private final Shares readers = new Shares(READERS_BYTES, READERS_BYTES / 8);

    /** So many bytes. */
    public ReadMemory(long limitBytes) {
        this.records = new Shares(limitBytes);
    }

    /** Whether the principal may fetch no more. */
    public synchronized boolean isExhaustedFor(String principal) {
        return !records.hasRoom(principal, 1);
    }

    /** A new account that holds nothing. */
    public Account account(String principal) {
        return new Account(records, principal);
    }

    /** A new account for what a stream or a member takes without any record: its buffers, and its state for each partition. */
    public Account ofReader(String principal) {
        return new Account(readers, principal);
    }

    /** It has nothing to close. A node keeps what its parts share as {@link AutoCloseable}. */
    @Override
    public void close() {}

    /** The bytes of one reader or one response. */
    public final class Account implements AutoCloseable {
        private final Shares shares;
        private final String principal;
        private long bytes;

        private Account(Shares shares, String principal) {
            this.shares = shares;
            this.principal = principal;
        }

        /** Holds this much from now on. */
        public void set(long now) {
            synchronized (ReadMemory.this) {
                shares.add(principal, now - bytes);
                bytes = now;
            }
        }

        /** Whether its principal could hold this much more. */
        public boolean hasRoom(long more) {
            synchronized (ReadMemory.this) {
                return shares.hasRoom(principal, more);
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
