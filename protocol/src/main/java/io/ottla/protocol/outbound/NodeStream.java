package io.ottla.protocol.outbound;

import akka.NotUsed;
import akka.stream.stage.AsyncCallback;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.protocol.outbound.connection.MisdirectedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Work for one other node. Keeps at most one connection, which it opens when there is work. */
abstract class NodeStream {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStream.class);

    final OutboundContext context;
    final int node;
    private volatile @Nullable AsyncCallback<NotUsed> connection;
    private boolean running;
    private volatile boolean warned;

    NodeStream(OutboundContext context, int node) {
        this.context = context;
        this.node = node;
    }

    abstract void connect();

    abstract boolean hasWork();

    /** Tells the connection of new work, or opens one. Thread-safe. */
    final void wake() {
        AsyncCallback<NotUsed> callback = connection;
        if (callback != null) {
            callback.invoke(NotUsed.getInstance());
        } else if (tryStart()) {
            connect();
        }
    }

    private synchronized boolean tryStart() {
        boolean stopped = !running;
        running = true;
        return stopped;
    }

    /** Registers the callback by which a new connection learns of work. */
    final void attach(AsyncCallback<NotUsed> callback) {
        connection = callback;
    }

    final void detach() {
        connection = null;
    }

    /** Stops unless work is left. If this returns true, the caller must reconnect. */
    final synchronized boolean keepRunning() {
        running = hasWork();
        return running;
    }

    /** Reports a broken connection. A misdirected one is worth a warning, once until the node {@link #served serves} again. */
    final void broke(Throwable cause) {
        context.connectionLost().accept(node);
        if (cause instanceof MisdirectedException && !warned) {
            warned = true;
            LOG.warn("connecting to node {} again: {}", node, cause.getMessage());
        }
    }

    /** The node has sent something other than errors. */
    void served() {
        if (warned) {
            warned = false;
        }
    }

    final long nowMs() {
        return context.steadyMs().getAsLong();
    }
}
