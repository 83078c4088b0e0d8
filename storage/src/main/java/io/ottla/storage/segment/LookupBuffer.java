package io.ottla.storage.segment;

import java.nio.ByteBuffer;

/** Each thread's buffer for the small reads that find a position in a log, so that a fetch allocates none. */
final class LookupBuffer {
    private static final ThreadLocal<ByteBuffer> OF_THREAD =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(BatchCursor.LOOKUP_WINDOW));

    private LookupBuffer() {}

    /** The cleared buffer. Its content is valid until this thread's next call. */
    static ByteBuffer get() {
        return OF_THREAD.get().clear();
    }
}
