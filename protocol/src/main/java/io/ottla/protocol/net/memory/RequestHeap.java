package io.ottla.protocol.net.memory;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.InvalidRequestException;

/**
 * The heap that a port's requests hold from their parsing until their responses are written, as {@code RequestReader} estimates it.
 * From half of the limit on, connections get one request at a time. At the limit, the connection that holds the most is closed. Thread-safe.
 */
public final class RequestHeap {
    public static final String FULL = "its requests hold the most heap, and the share of all requests is used up";

    private final WorkMeters.Meter<?> meter;
    private final AtomicLong heldBytes = new AtomicLong();
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();

    public RequestHeap(long limitBytes) {
        this.meter = HeapAccount.OF_PROCESS.work().meter(HeapShare.REQUESTS, limitBytes, heldBytes, AtomicLong::get);
    }

    public boolean isCrowded() {
        return !meter.allows(2 * heldBytes.get());
    }

    public long heldBytes() {
        return heldBytes.get();
    }

    /** Closes the largest accounts until the rest fits. Returns false if the one that asks is the largest. */
    private synchronized boolean makeRoom(Account asking) {
        while (!meter.allows(heldBytes.get())) {
            Account largest = asking;
            for (Account account : accounts) {
                largest = account.bytes > largest.bytes ? account : largest;
            }
            if (largest.equals(asking)) {
                return false;
            }
            largest.evicted = true;
            largest.close();
            largest.evict.run();
        }
        return true;
    }

    /** What one connection holds. Its event loop charges and releases; any thread may close it. */
    public final class Account {
        private final Runnable evict;
        private volatile long bytes;
        private volatile boolean evicted;
        private boolean open;
        private long unassigned;

        /** {@code evict} closes the connection, and must not block. */
        public Account(Runnable evict) {
            this.evict = evict;
        }

        public synchronized void open() {
            open = true;
            accounts.add(this);
        }

        /** Releases everything. Later requests are not counted. */
        public synchronized void close() {
            add(-bytes);
            open = false;
            accounts.remove(this);
        }

        /**
         * Counts a part of the request that is being parsed.
         *
         * @throws InvalidRequestException if there is no room for it
         */
        public void charge(long more) {
            unassigned += more;
            if (evicted || (add(more) && !meter.allows(heldBytes.get()) && !makeRoom(this))) {
                throw new InvalidRequestException(FULL);
            }
        }

        /** The bytes charged since the last call. They belong to one request, which must {@link #release} them. */
        public long assign() {
            long charged = unassigned;
            unassigned = 0;
            return charged;
        }

        public void release(long assigned) {
            add(-assigned);
        }

        private synchronized boolean add(long more) {
            if (open) {
                long before = bytes;
                bytes = before + more;
                heldBytes.addAndGet(more);
            }
            return open;
        }
    }
}
