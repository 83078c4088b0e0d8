package io.ottla.protocol.net.responses;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.util.ReferenceCountUtil;
import io.ottla.protocol.net.memory.RequestMemory;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;

/**
 * Sends log slices through TLS, where {@code sendfile} cannot be used. It reads them in chunks into pooled direct
 * buffers, and reads on only when the socket has taken the earlier ones. So a connection holds less than two chunks,
 * whatever the size of a fetch. Confined to the event loop.
 */
public final class SliceCopier extends ChannelDuplexHandler {
    static final int CHUNK_BYTES = 128 * 1024;

    /** One TLS record; the chunk size while the port's response memory is exhausted. */
    static final int SMALL_CHUNK_BYTES = 16 * 1024;

    private final PendingWriteQueue queue;
    private final RequestMemory memory;
    private long copiedBytes;
    private int unsentBytes;
    private boolean closed;

    public SliceCopier(Channel channel, RequestMemory memory) {
        this.queue = new PendingWriteQueue(channel);
        this.memory = memory;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (!closed && queue.isEmpty() && !(message instanceof SliceRegion)) {
            context.write(message, promise);
        } else {
            queue.add(message, promise);
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        try {
            while (!closed && !queue.isEmpty()) {
                int chunkBytes = memory.exhausted() ? SMALL_CHUNK_BYTES : CHUNK_BYTES;
                Object next = queue.current();
                if (next instanceof SliceRegion region) {
                    if (unsentBytes >= chunkBytes) {
                        break;
                    }
                    sendChunk(context, region, chunkBytes);
                } else {
                    // Taking a message from the queue releases it.
                    context.write(ReferenceCountUtil.retain(next), queue.remove());
                }
            }
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            // Nothing may follow a gap in a response.
            closed = true;
            context.fireExceptionCaught(failure);
            context.close();
        }
        if (closed) {
            queue.removeAndFailAll(new ClosedChannelException());
        } else {
            context.flush();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closed = true;
        flush(context);
        context.fireChannelInactive();
    }

    private void sendChunk(ChannelHandlerContext context, SliceRegion region, int chunkBytes) throws IOException {
        int length = (int) Math.min(chunkBytes, region.count() - copiedBytes);
        ByteBuf chunk = region.read(context.alloc(), copiedBytes, length);
        copiedBytes += length;
        boolean last = copiedBytes == region.count();
        if (last) {
            copiedBytes = 0;
        }
        unsentBytes += length;
        memory.hold(length);
        context.write(chunk, last ? queue.remove().unvoid() : context.newPromise())
                .addListener(sent -> {
                    memory.release(length);
                    unsentBytes -= length;
                    if (!sent.isSuccess()) {
                        closed = true;
                        context.close();
                    } else if (unsentBytes == 0 && !queue.isEmpty()) {
                        // A new task avoids recursion inside the socket's flush.
                        context.executor().execute(() -> flush(context));
                    }
                });
    }
}
