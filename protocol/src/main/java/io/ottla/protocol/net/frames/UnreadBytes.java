package io.ottla.protocol.net.frames;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ottla.protocol.net.memory.RequestMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Bytes that were read from a socket and are not decoded yet. Runs on the connection's event loop. */
public final class UnreadBytes {
    private final Deque<ByteBuf> chunks = new ArrayDeque<>();
    private final RequestMemory leftovers;
    private long heldBytes;

    public UnreadBytes(RequestMemory leftovers) {
        this.leftovers = leftovers;
    }

    public void add(ByteBuf chunk) {
        if (chunk.isReadable()) {
            chunks.addLast(chunk);
        } else {
            chunk.release();
        }
    }

    public boolean isEmpty() {
        return chunks.isEmpty();
    }

    /** Feeds the oldest chunk to the decoder, and returns the request that this completes, if any. */
    public @Nullable RequestFrame decode(FrameSource frames) throws BadFrameException {
        ByteBuf oldest = chunks.getFirst();
        RequestFrame frame = frames.next(oldest);
        if (!oldest.isReadable()) {
            chunks.removeFirst().release();
        }
        return frame;
    }

    /** Whether these bytes may complete the decoder's request. */
    public boolean mayComplete(FrameDecoder frames) {
        return !chunks.isEmpty() && bytes() >= frames.missingBytes();
    }

    /** Limits what a client may send ahead of its login, and moves it out of the socket's large read buffers. */
    public void limitBeforeLogin() throws BadFrameException {
        if (bytes() > LoginFrames.FREE_BYTES) {
            throw new BadFrameException("the client sends requests without waiting for the end of its login");
        }
        for (int left = chunks.size(); left > 0; left--) {
            ByteBuf chunk = chunks.removeFirst();
            chunks.addLast(Unpooled.copiedBuffer(chunk));
            chunk.release();
        }
    }

    private long bytes() {
        return chunks.stream().mapToLong(ByteBuf::readableBytes).sum();
    }

    /** Counts the bytes as leftovers, since no connection limit bounds them after a disconnect. Returns false if they do not fit. */
    public boolean keepAfterDisconnect() {
        if (heldBytes == 0) {
            long bytes = chunks.stream().mapToLong(ByteBuf::capacity).sum();
            heldBytes = leftovers.tryHold(bytes) ? bytes : 0;
        }
        return heldBytes > 0;
    }

    public void release() {
        chunks.forEach(ByteBuf::release);
        chunks.clear();
        leftovers.release(heldBytes);
        heldBytes = 0;
    }
}
