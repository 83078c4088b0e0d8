package io.ottla.protocol.outbound.connection;

import akka.util.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Turns what one connection reads into {@link Delivery deliveries}. It takes only responses to the requests that were sent, in their
 * order. Only responses after the login use the shared memory: a login must not wait for it, and a peer that has not logged in must not hold it.
 * Confined to the connection's event loop.
 */
public final class ResponseReader {
    /** In a request, behind its length, API key and version. */
    private static final int CORRELATION_ID_AT = Integer.BYTES + 2 * Short.BYTES;

    private static final Set<Short> LOGIN =
            Set.of(ApiKeys.API_VERSIONS.id, ApiKeys.SASL_HANDSHAKE.id, ApiKeys.SASL_AUTHENTICATE.id);

    /** Told whenever the connection has read something or tried again. */
    public interface Progress {
        /** The argument is false while a response waits for memory. */
        void reading(boolean hasMemory);
    }

    /** The memory that the responses of several connections share. */
    public static final class Memory {
        private final FrameBuffers buffers;
        private final Progress progress;

        /** Memory of its own. */
        public Memory(long maxBytes, Progress progress) {
            this(new FrameBuffers(maxBytes), progress);
        }

        public Memory(FrameBuffers buffers, Progress progress) {
            this.buffers = buffers;
            this.progress = progress;
        }
    }

    private final Memory memory;
    private final Consumer<Delivery> deliver;
    private final Runnable onMemory;
    private final FrameAssembler frames;
    private final Deque<Integer> awaited = new ArrayDeque<>();
    private final Deque<Delivery> delivered = new ArrayDeque<>();
    private boolean isLoggingIn = true;
    private long loginBytes;

    /** {@code onMemory} runs on any thread when a {@link #read} that found no memory may succeed. It can be missed. */
    public ResponseReader(Memory memory, Consumer<Delivery> deliver, Runnable onMemory) {
        this.memory = memory;
        this.deliver = deliver;
        this.onMemory = onMemory;
        this.frames = new FrameAssembler(memory.buffers, this::isAwaited, this::onFrame);
    }

    /** Notes one whole request, with its length. One of a login is sent only when all are answered. */
    public void sent(ByteString request) {
        ByteBuffer header = request.asByteBuffer();
        isLoggingIn = LOGIN.contains(header.getShort(Integer.BYTES));
        loginBytes = 0;
        if (!isLoggingIn) {
            awaited.add(header.getInt(CORRELATION_ID_AT));
        }
    }

    /**
     * Copies bytes into their responses. Returns false if the next response finds no memory; the rest then stays in the buffer.
     *
     * @throws IllegalStateException for what is no response to the oldest request
     */
    public boolean read(ByteBuffer bytes) {
        if (isLoggingIn) {
            readLogin(bytes);
            return true;
        }
        boolean hasMemory = frames.takeAll(bytes);
        if (!hasMemory) {
            memory.buffers.onTurn(frames, onMemory);
        }
        memory.progress.reading(hasMemory);
        return hasMemory;
    }

    private void readLogin(ByteBuffer bytes) {
        loginBytes += bytes.remaining();
        if (loginBytes > Integer.BYTES + LoginStage.MAX_LOGIN_BYTES) {
            throw new IllegalStateException("the reply to the login is not a Kafka response");
        }
        deliver.accept(new Delivery(ByteString.fromByteBuffer(bytes)));
    }

    /** The direct memory in which the rest of the current response belongs; null between responses. */
    public @Nullable ByteBuffer room() {
        return frames.room();
    }

    /** So many bytes were read into the {@link #room}. */
    public void filled(int bytes) {
        frames.filled(bytes);
        memory.progress.reading(true);
    }

    /** Releases an incomplete response, and the whole ones that nobody has opened. */
    public void close() {
        frames.close();
        delivered.forEach(delivery -> delivery.open(dropped -> {}));
        delivered.clear();
    }

    private boolean isAwaited(int correlationId) {
        Integer oldest = awaited.peek();
        return oldest != null && oldest == correlationId;
    }

    private void onFrame(Frame frame) {
        awaited.remove();
        delivered.removeIf(earlier -> !earlier.holdsMemory());
        Delivery delivery = new Delivery(frame);
        delivered.add(delivery);
        deliver.accept(delivery);
    }
}
