package io.ottla.protocol.outbound.connection;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Memory for the responses of all other nodes, outside of the heap so that records go to the disk without another copy. Followers hold a
 * response until they have appended what is theirs; where disks are slower than the network, the streams wait for them here, in turn.
 *
 * <p>Buffers are used again, since the JVM gives their memory back only when it collects garbage. Any thread.
 */
public final class FrameBuffers {
    private static final int SMALLEST_BYTES = 64 * 1024;
    private static final int STEP_BYTES = 1024 * 1024;

    /** A free buffer may be so many times as large as what it is taken for. */
    private static final int MOST_WASTE = 4;

    private final long maxBytes;
    private final long largestBytes;
    private final Executor allocator;
    private final List<ByteBuffer> free = new ArrayList<>();
    private final Set<Object> waiting = new LinkedHashSet<>();
    private final Map<Object, Runnable> wakeUps = new HashMap<>();
    /** The new buffer for the stream that has waited longest. */
    private @Nullable CompletableFuture<ByteBuffer> allocation;

    private long freeBytes;
    private long usedBytes;

    /** Buffers that hold so many bytes together at most; a single response may be larger. */
    public FrameBuffers(long maxBytes) {
        this(maxBytes, Long.MAX_VALUE);
    }

    /** For streams that must not block: an allocation may wait for the garbage collector, so it runs on {@code allocator}. */
    public FrameBuffers(long maxBytes, Executor allocator) {
        this(maxBytes, Long.MAX_VALUE, allocator);
    }

    /** For a peer that is not trusted: a response above {@code largestBytes} is refused. */
    public FrameBuffers(long maxBytes, long largestBytes) {
        this(maxBytes, largestBytes, Runnable::run);
    }

    private FrameBuffers(long maxBytes, long largestBytes, Executor allocator) {
        this.allocator = allocator;
        this.maxBytes = maxBytes;
        this.largestBytes = largestBytes;
    }

    /**
     * A frame of exactly so many bytes with one user, its buffer empty. Null while others hold too much or have waited for longer, or its buffer is being allocated: then
     * {@code who} has to ask again, or {@link #leave}.
     *
     * @throws OutOfMemoryError when the process may not have so much
     */
    @SuppressWarnings("ReferenceEquality") // a waiter is known by its identity
    public synchronized @Nullable Frame take(int bytes, Object who) {
        if (bytes > largestBytes) {
            throw new IllegalStateException(bytes + " bytes exceed the limit of " + largestBytes
                    + " bytes; raise -XX:MaxDirectMemorySize if the batch is that large");
        }
        boolean first = waiting.isEmpty() || waiting.iterator().next() == who;
        boolean fits = usedBytes == 0 || usedBytes + capacityFor(bytes) <= maxBytes;
        if (!first || !fits) {
            waiting.add(who);
            return null;
        }
        ByteBuffer buffer = allocation == null ? takeFree(bytes) : null;
        if (buffer == null) {
            CompletableFuture<ByteBuffer> fresh = allocation == null ? allocate(capacityFor(bytes)) : allocation;
            if (!fresh.isDone()) {
                allocation = fresh;
                waiting.add(who);
                return null;
            }
            allocation = null;
            dropFreeFor(capacityFor(bytes));
            buffer = result(fresh);
        }
        leave(who);
        usedBytes += buffer.capacity();
        buffer.clear().limit(bytes);
        return new Frame(this, buffer);
    }

    private CompletableFuture<ByteBuffer> allocate(int capacity) {
        dropFreeFor(capacity);
        CompletableFuture<ByteBuffer> fresh =
                CompletableFuture.supplyAsync(() -> ByteBuffer.allocateDirect(capacity), allocator);
        CompletableFuture<?> _ = fresh.whenComplete((buffer, failure) -> wakeIfAllocated());
        return fresh;
    }

    private void dropFreeFor(int capacity) {
        while (!free.isEmpty() && usedBytes + freeBytes + capacity > maxBytes) {
            freeBytes -= free.remove(free.size() - 1).capacity();
        }
    }

    private static ByteBuffer result(CompletableFuture<ByteBuffer> allocated) {
        try {
            return allocated.join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof OutOfMemoryError noMemory) {
                throw noMemory;
            }
            throw failure;
        }
    }

    private synchronized void wakeIfAllocated() {
        if (allocation != null && allocation.isDone()) {
            wakeFirst();
        }
    }

    /** How large a response should be at most, so that several are held side by side. */
    public long ordinaryBytes() {
        return maxBytes / 4;
    }

    /** Waits no longer. */
    @SuppressWarnings("ReferenceEquality") // a waiter is known by its identity
    synchronized void leave(Object who) {
        wakeUps.remove(who);
        if (!waiting.isEmpty() && waiting.iterator().next() == who) {
            allocation = null;
        }
        if (waiting.remove(who)) {
            wakeFirst();
        }
    }

    /** Runs {@code wakeUp}, which must not block, when asking again may succeed. A wake-up can be missed, so waiters also poll. */
    public synchronized void onTurn(Object who, Runnable wakeUp) {
        wakeUps.put(who, wakeUp);
        wakeIfAllocated();
    }

    private void wakeFirst() {
        if (!waiting.isEmpty()) {
            wakeUps.getOrDefault(waiting.iterator().next(), () -> {}).run();
        }
    }

    /** The smallest that fits. */
    private @Nullable ByteBuffer takeFree(int bytes) {
        long largest = Math.max(SMALLEST_BYTES, (long) bytes * MOST_WASTE);
        int best = -1;
        for (int i = 0; i < free.size(); i++) {
            int capacity = free.get(i).capacity();
            if (capacity >= bytes
                    && capacity <= largest
                    && (best < 0 || capacity < free.get(best).capacity())) {
                best = i;
            }
        }
        if (best < 0) {
            return null;
        }
        freeBytes -= free.get(best).capacity();
        return free.remove(best);
    }

    private static int capacityFor(int bytes) {
        int capacity = SMALLEST_BYTES;
        while (capacity < bytes && capacity < STEP_BYTES) {
            capacity *= 2;
        }
        long steps = ((long) bytes + STEP_BYTES - 1) / STEP_BYTES;
        return capacity >= bytes ? capacity : (int) Math.min(Integer.MAX_VALUE, steps * STEP_BYTES);
    }

    synchronized void giveBack(ByteBuffer buffer) {
        usedBytes -= buffer.capacity();
        if (usedBytes + freeBytes + buffer.capacity() <= maxBytes) {
            free.add(buffer);
            freeBytes += buffer.capacity();
        }
        wakeFirst();
    }

    /** What is held at this moment. */
    public synchronized long usedBytes() {
        return usedBytes;
    }
}
