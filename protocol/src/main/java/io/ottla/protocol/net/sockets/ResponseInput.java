package io.ottla.protocol.net.sockets;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.ResponseReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The reading side of an {@link OutgoingChannel}. The read that finds a response's length is copied. Without TLS, the rest goes from the
 * socket straight into the response's memory. The channel is not read while a response waits for memory. Confined to the event loop.
 */
final class ResponseInput {
    /** Most responses to small appends fit, and take one system call. */
    private static final int FIRST_READ_BYTES = 8 * 1024;

    private static final int LOOK_FOR_MEMORY_EVERY_MS = 10;

    private final Channel channel;
    private final ResponseReader reader;
    private final Consumer<Throwable> onFailure;
    private final Deque<ByteBuf> unread = new ArrayDeque<>();
    private @Nullable ByteBuf lent;
    private @Nullable Future<?> nextLook;
    private boolean closed;

    ResponseInput(
            Channel channel, ResponseReader.Memory memory, Consumer<Delivery> deliver, Consumer<Throwable> onFailure) {
        this.channel = channel;
        this.onFailure = onFailure;
        this.reader = new ResponseReader(memory, deliver, this::readOnSoon);
    }

    ResponseReader reader() {
        return reader;
    }

    /** See {@link ChosenReads.Chooser}. */
    @Nullable
    ByteBuf bufferToReadInto() {
        if (closed || !unread.isEmpty()) {
            return null;
        }
        ByteBuffer room = reader.room();
        lent = room == null ? null : Unpooled.wrappedBuffer(room).clear();
        return lent != null ? lent : channel.alloc().ioBuffer(FIRST_READ_BYTES, FIRST_READ_BYTES);
    }

    /** Takes over the buffer. */
    @SuppressWarnings("ReferenceEquality") // a buffer's equals compares contents
    void add(ByteBuf bytes) {
        if (closed) {
            bytes.release();
        } else if (bytes == lent) {
            reader.filled(bytes.readableBytes());
            bytes.release();
        } else {
            unread.add(bytes);
            readOn();
        }
    }

    private void readOn() {
        cancelLook();
        if (closed) {
            return;
        }
        try {
            while (!unread.isEmpty() && takeAll(unread.getFirst())) {
                unread.removeFirst().release();
            }
        } catch (RuntimeException | OutOfMemoryError failure) {
            // The memory that was short is outside the heap, and only this response needed it.
            stop();
            onFailure.accept(failure);
            return;
        }
        channel.config().setAutoRead(unread.isEmpty());
        if (!unread.isEmpty()) {
            nextLook = channel.eventLoop().schedule(this::readOn, LOOK_FOR_MEMORY_EVERY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private boolean takeAll(ByteBuf chunk) {
        ByteBuffer bytes = chunk.nioBuffer();
        boolean taken = reader.read(bytes);
        chunk.skipBytes(chunk.readableBytes() - bytes.remaining());
        return taken;
    }

    /** Any thread. */
    private void readOnSoon() {
        try {
            channel.eventLoop().execute(this::readOn);
        } catch (RejectedExecutionException portIsClosed) {
            // The channel was closed with the port.
        }
    }

    /** Releases all memory. What arrives later is dropped. */
    void close() {
        stop();
        reader.close();
    }

    private void stop() {
        closed = true;
        cancelLook();
        unread.forEach(ByteBuf::release);
        unread.clear();
    }

    private void cancelLook() {
        if (nextLook != null) {
            nextLook.cancel(false);
            nextLook = null;
        }
    }
}
