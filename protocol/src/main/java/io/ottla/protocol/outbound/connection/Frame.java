package io.ottla.protocol.outbound.connection;

import java.nio.ByteBuffer;

/** The memory of one response, and how many still read in it: the stream, and followers. Thread-safe. */
public final class Frame {
    private final FrameBuffers origin;
    private final ByteBuffer buffer;
    private int users = 1;

    /** A frame with one user. */
    Frame(FrameBuffers origin, ByteBuffer buffer) {
        this.origin = origin;
        this.buffer = buffer;
    }

    public ByteBuffer buffer() {
        return buffer;
    }

    /** One more reads in it. */
    public synchronized void retain() {
        users++;
    }

    /** One less reads in it; with the last, its memory is there for another response. */
    public synchronized void release() {
        users--;
        if (users == 0) {
            origin.giveBack(buffer);
        }
    }
}
