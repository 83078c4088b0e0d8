package io.ottla.protocol.outbound.connection;

import akka.util.ByteString;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A whole response, or some bytes of a login, on their way through a stream. A stream that ends drops its elements unseen, so the {@link ResponseReader} releases
 * those that nobody has opened. Confined to the connection's event loop.
 */
public final class Delivery {
    private final ByteString loginBytes;
    private @Nullable Frame frame;

    /** Becomes a user of the frame. */
    public Delivery(Frame frame) {
        frame.retain();
        this.frame = frame;
        this.loginBytes = ByteString.emptyByteString();
    }

    Delivery(ByteString loginBytes) {
        this.loginBytes = loginBytes;
    }

    /** Lends the frame to the reader and releases it. Does nothing the second time, or after the connection has ended. */
    public void open(Consumer<Frame> reader) {
        if (!loginBytes.isEmpty()) {
            throw new IllegalStateException(loginBytes.size() + " bytes follow the login unasked: no Kafka protocol");
        }
        Frame held = frame;
        if (held != null) {
            frame = null;
            try {
                reader.accept(held);
            } finally {
                held.release();
            }
        }
    }

    boolean holdsMemory() {
        return frame != null;
    }

    /** The bytes of a login. Of a response, this opens it and returns a copy with its length, or nothing if it was opened before. */
    public ByteString toBytes() {
        if (frame == null) {
            return loginBytes;
        }
        int length = frame.buffer().remaining();
        ByteBuffer copy = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
        open(response -> copy.put(response.buffer()));
        return ByteString.fromArrayUnsafe(copy.array());
    }
}
