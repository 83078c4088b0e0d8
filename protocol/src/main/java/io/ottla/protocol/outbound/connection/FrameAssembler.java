package io.ottla.protocol.outbound.connection;

import akka.util.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Puts responses together from what arrives, each byte copied at most once. However long a response is, it is taken in; but its first bytes must be
 * the number of the request, before there is memory for the rest.
 *
 * <pre>
 *   | length (int32) | length bytes: number of the request (int32), the rest | length | ...
 * </pre>
 */
public final class FrameAssembler {
    private final FrameBuffers buffers;
    private final Consumer<Frame> complete;
    private final IntPredicate expected;
    private final ByteBuffer head = ByteBuffer.allocate(2 * Integer.BYTES);
    private final Deque<ByteBuffer> arrived = new ArrayDeque<>();
    private @Nullable Frame frame;

    /**
     * An assembler at the beginning of a stream.
     *
     * @param expected whether the next response is to the request of this number
     * @param complete takes each response; its buffer is ready to be read, until it returns or whoever retained the frame releases it
     */
    public FrameAssembler(FrameBuffers buffers, IntPredicate expected, Consumer<Frame> complete) {
        this.buffers = buffers;
        this.expected = expected;
        this.complete = complete;
    }

    /**
     * Takes in what has arrived.
     *
     * @return false when there is no memory for the next response now: {@link #goOn} is to be called until there is, and nothing fed before
     * @throws IllegalStateException for what is no response to the oldest request
     */
    public boolean feed(ByteString bytes) {
        bytes.getByteBuffers().forEach(arrived::add);
        return goOn();
    }

    /** Takes in what is left of what was fed; as {@link #feed}. */
    public boolean goOn() {
        for (ByteBuffer chunk = arrived.peek(); chunk != null; chunk = arrived.peek()) {
            if (!takeAll(chunk)) {
                return false;
            }
            arrived.remove();
        }
        return true;
    }

    /** As {@link #feed}, for a caller that keeps the rest itself: it stays in the chunk. */
    boolean takeAll(ByteBuffer chunk) {
        while (chunk.hasRemaining() || (frame == null && !head.hasRemaining())) {
            if (!take(chunk)) {
                return false;
            }
        }
        return true;
    }

    /** The part of the current response that has not arrived; null between responses. */
    @Nullable
    ByteBuffer room() {
        return frame == null ? null : frame.buffer().slice();
    }

    /** So many bytes were written into the {@link #room}. */
    void filled(int bytes) {
        Frame current = Objects.requireNonNull(frame);
        current.buffer().position(current.buffer().position() + bytes);
        finishIfWhole(current);
    }

    private boolean take(ByteBuffer chunk) {
        Frame current = frame;
        if (current != null) {
            move(chunk, current.buffer());
            finishIfWhole(current);
            return true;
        }
        if (head.hasRemaining()) {
            move(chunk, head);
        }
        return head.hasRemaining() || begin(head.getInt(0), head.getInt(Integer.BYTES));
    }

    private void finishIfWhole(Frame current) {
        if (current.buffer().hasRemaining()) {
            return;
        }
        frame = null;
        current.buffer().flip();
        try {
            complete.accept(current);
        } finally {
            current.release();
        }
    }

    private boolean begin(int bytes, int request) {
        if (bytes <= Integer.BYTES || !expected.test(request)) {
            throw new IllegalStateException("a response of " + bytes + " bytes to a request " + request
                    + ", which is not the oldest without an answer: no Kafka protocol");
        }
        Frame begun = buffers.take(bytes, this);
        if (begun == null) {
            return false;
        }
        begun.buffer().putInt(request);
        frame = begun;
        head.clear();
        return true;
    }

    /** Whether an incomplete response holds a buffer. */
    public boolean holdsMemory() {
        return frame != null;
    }

    /** Gives up a response that is not all there, or waits for memory. */
    public void close() {
        Frame begun = frame;
        if (begun != null) {
            frame = null;
            begun.release();
        }
        buffers.leave(this);
        arrived.clear();
    }

    private static void move(ByteBuffer from, ByteBuffer to) {
        int bytes = Math.min(from.remaining(), to.remaining());
        int limit = from.limit();
        to.put(from.limit(from.position() + bytes));
        from.limit(limit);
    }
}
