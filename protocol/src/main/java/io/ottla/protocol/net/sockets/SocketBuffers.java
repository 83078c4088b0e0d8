package io.ottla.protocol.net.sockets;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.ottla.protocol.memory.DirectMemory;

/**
 * The allocator of all sockets. Netty's default has two arenas for each core, and each keeps a chunk that may be nearly empty.
 * These chunks must fit into a part of the last eighth of the {@link DirectMemory}.
 */
public final class SocketBuffers {

    /** One for the process. */
    public static final ByteBufAllocator ALLOCATOR = create();

    private SocketBuffers() {}

    private static ByteBufAllocator create() {
        int pageBytes = PooledByteBufAllocator.defaultPageSize();
        int order = PooledByteBufAllocator.defaultMaxOrder();
        long chunks = Math.max(4, DirectMemory.ofThisProcess().bytes() / 16 / ((long) pageBytes << order));
        return new PooledByteBufAllocator(
                true,
                Math.min(4, PooledByteBufAllocator.defaultNumHeapArena()),
                (int) Math.min(chunks, PooledByteBufAllocator.defaultNumDirectArena()),
                pageBytes,
                order,
                PooledByteBufAllocator.defaultSmallCacheSize(),
                PooledByteBufAllocator.defaultNormalCacheSize(),
                PooledByteBufAllocator.defaultUseCacheForAllThreads());
    }
}
