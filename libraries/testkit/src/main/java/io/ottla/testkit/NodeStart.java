package io.ottla.testkit;

import io.ottla.testkit.node.EmbeddedNode;
import io.ottla.testkit.node.NodeSpec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Starts a node on its own thread, so that a start that waits for other nodes can be cancelled. */
final class NodeStart {
    private final CompletableFuture<EmbeddedNode> outcome = new CompletableFuture<>();
    private final Thread thread;

    private NodeStart(NodeSpec spec) {
        this.thread = new Thread(() -> run(spec), "ottla-testkit-start");
    }

    /** Begins to start a node. */
    static NodeStart begin(NodeSpec spec) {
        NodeStart start = new NodeStart(spec);
        start.thread.start();
        return start;
    }

    private void run(NodeSpec spec) {
        try {
            EmbeddedNode node = EmbeddedNode.create();
            node.start(spec);
            outcome.complete(node);
        } catch (Throwable failure) {
            outcome.completeExceptionally(failure);
        }
    }

    /** The node, once it serves; throws what kept it from that. */
    EmbeddedNode await() {
        try {
            return outcome.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeException known) {
                throw known;
            }
            throw new IllegalStateException("a broker cannot start", failure.getCause());
        } catch (InterruptedException e) {
            cancel();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a broker started", e);
        }
    }

    /** Ends the start, or the node if it was faster. */
    void cancel() {
        thread.interrupt();
        outcome.handle((node, failure) -> {
                    if (node != null) {
                        node.kill();
                    }
                    return node;
                })
                .join();
    }
}
