package io.ottla.protocol.outbound;

import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.protocol.outbound.connection.Carrier;
import io.ottla.protocol.outbound.connection.NodeConnections;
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

    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger open = new AtomicInteger();

    RequestStream(OutboundContext context, int node) {
        super(context, node);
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
        if (!NodeConnections.open(context, Carrier.AKKA, node, new RequestLoop(this))) {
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

    String clientId() {
        return "ottla-node-" + context.nodeId();
    }
}
