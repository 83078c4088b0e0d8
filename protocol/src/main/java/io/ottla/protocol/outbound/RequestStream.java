package io.ottla.protocol.outbound;

import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.protocol.outbound.connection.Carrier;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import io.ottla.protocol.outbound.connection.NodeConnections;
import io.ottla.protocol.outbound.connection.ResponseReader;
import io.ottla.protocol.outbound.connection.Sockets;
import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one other node. A request that cannot be sent fails immediately, and the caller decides whether to
 * retry.
 */
final class RequestStream extends NodeStream {
    /** More questions than this at once and the next fails. */
    private static final int MAX_CALLS = 10_000;

    /** The memory for the answers of one connection; a single one may be larger. */
    private static final int KEPT_BYTES = 1024 * 1024;

    private final Sockets sockets;
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger open = new AtomicInteger();

    RequestStream(OutboundContext context, Sockets sockets, int node) {
        super(context, node);
        this.sockets = sockets;
    }

    /** Asks. Any thread. */
    void send(Call call) {
        if (open.incrementAndGet() > MAX_CALLS) {
            open.decrementAndGet();
            call.answer().completeExceptionally(new IOException("too many questions to node " + node));
            return;
        }
        call.answer().whenComplete((answer, failure) -> open.decrementAndGet());
        calls.add(call);
        wake();
    }

    @Override
    void connect() {
        FrameBuffers buffers = new FrameBuffers(KEPT_BYTES, Sockets.allocator(context.system()));
        ResponseReader.Memory memory = new ResponseReader.Memory(buffers, hasMemory -> {});
        if (!NodeConnections.open(context, Carrier.of(sockets, memory), node, new RequestLoop(this))) {
            ended(Optional.of(new IOException("node " + node + " is not registered, or this node is stopping")));
        }
    }

    /** The next question, null when there is none. Of the connection's thread. */
    @Nullable
    Call next() {
        return calls.poll();
    }

    /** The connection has ended: because nobody used it, or it broke. Of its thread. */
    void ended(Optional<Throwable> cause) {
        detach();
        cause.ifPresent(failure -> {
            broke(failure);
            for (Call call = calls.poll(); call != null; call = calls.poll()) {
                call.answer().completeExceptionally(failure);
            }
        });
        if (keepRunning()) {
            connect();
        }
    }

    @Override
    boolean hasWork() {
        return !calls.isEmpty();
    }

    MetadataImage image() {
        return context.metadata().image();
    }

    long silenceMs() {
        return context.settings().get().getLong(LivenessTiming.SETTING);
    }

    String clientId() {
        return "ottla-node-" + context.nodeId();
    }
}
