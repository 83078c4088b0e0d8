package io.ottla.http.rest.member;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that all members of a node may use for fetched records and for responses. Sizes are known only after a fetch,
 * so the limit is soft: while it is exceeded, no further member starts fetching. Thread-safe.
 */
public final class ReadMemory {
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    /** So many bytes. */
    public ReadMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Whether no further fetch may start. */
    public boolean isExhausted() {
        return usedBytes.get() >= limitBytes;
    }

    /** A new account that holds nothing. */
    public Account account() {
        return new Account();
    }

    /** The bytes of one member or one response. */
    public final class Account {
        private final AtomicLong bytes = new AtomicLong();

        long bytes() {
            return bytes.get();
        }

        /** Holds this much from now on. */
        public void set(long now) {
            usedBytes.addAndGet(now - bytes.getAndSet(now));
        }

        /** Holds at least this much from now on; false, without a change, if the other accounts have used the limit. */
        boolean tryHold(long atLeast) {
            synchronized (ReadMemory.this) {
                if (usedBytes.get() - bytes() >= limitBytes) {
                    return false;
                }
                set(Math.max(atLeast, bytes()));
                return true;
            }
        }
    }
}
