package io.ottla.protocol.net.frames;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ottla.protocol.net.memory.RequestMemory;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the frames of a client that has not logged in. They use none of the memory of authenticated requests, and a
 * claimed length costs nothing. Confined to the event loop.
 */
public final class LoginFrames implements FrameSource {
    /** Ordinary logins fit into this, so they succeed even when others have used up the shared memory. */
    public static final int FREE_BYTES = 8 * 1024;

    private final RequestMemory memory;
    private final int maxBytes;
    private ByteBuf partial = Unpooled.buffer(Integer.BYTES);
    private long heldBytes;

    public LoginFrames(RequestMemory memory, int maxBytes) {
        this.memory = memory;
        this.maxBytes = maxBytes;
    }

    @Override
    public @Nullable RequestFrame next(ByteBuf in) throws BadFrameException {
        if (!fill(in, Integer.BYTES)) {
            return null;
        }
        int length = partial.getInt(0);
        if (length < 0 || length > maxBytes) {
            throw BadFrameException.ofLength(
                    length, "before the login at most " + maxBytes + " are allowed (sasl.server.max.receive.size)");
        }
        if (!fill(in, (long) Integer.BYTES + length)) {
            return null;
        }
        RequestFrame frame = new RequestFrame(partial.skipBytes(Integer.BYTES), memory, heldBytes);
        reset();
        return frame;
    }

    public void close() {
        memory.release(heldBytes);
        partial.release();
        reset();
    }

    private boolean fill(ByteBuf in, long wantedBytes) throws BadFrameException {
        int take = (int) Math.max(0, Math.min(in.readableBytes(), wantedBytes - partial.writerIndex()));
        long charge = (long) partial.writerIndex() + take - FREE_BYTES - heldBytes;
        if (charge > 0) {
            if (!memory.tryHold(charge)) {
                throw new BadFrameException("too many large logins are in progress");
            }
            heldBytes += charge;
        }
        return partial.writeBytes(in, take).writerIndex() >= wantedBytes;
    }

    private void reset() {
        partial = Unpooled.buffer(Integer.BYTES);
        heldBytes = 0;
    }
}
