package io.ottla.testkit;

import io.ottla.testkit.node.EmbeddedNode;
import io.ottla.testkit.node.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One broker of a test cluster. It restarts on the same ports and can be stopped at any time, also while it starts.
 */
final class TestBroker {
    private final int number;
    private final List<Integer> ports;
    private NodeSpec spec;
    private @Nullable NodeStart starting;
    private @Nullable EmbeddedNode node;
    private Map<String, Integer> listenerPorts = Map.of();
    private String httpUrl = "";
    private boolean closed;

    TestBroker(int number, NodeSpec spec) {
        this.number = number;
        this.spec = spec;
        this.ports = List.of(spec.kafkaPort(), spec.httpPort(), spec.controlPort());
    }

    /** Starts it, unless it runs; it serves when this returns. Throws what kept it from that. */
    void start() {
        NodeStart begun = begin();
        if (begun != null) {
            try {
                started(begun, begun.await());
            } finally {
                over(begun);
            }
        }
    }

    private synchronized @Nullable NodeStart begin() {
        if (closed) {
            throw new IllegalStateException("the cluster of " + this + " is closed");
        }
        if (node != null) {
            return null;
        }
        NodeStart begun = starting;
        if (begun == null) {
            begun = NodeStart.begin(spec);
            starting = begun;
        }
        return begun;
    }

    @SuppressWarnings("ReferenceEquality") // only this start counts
    private synchronized void started(NodeStart begun, EmbeddedNode started) {
        if (starting == begun) {
            starting = null;
            node = started;
            spec = started.bound();
            listenerPorts = started.listenerPorts();
            httpUrl = started.httpUrl();
        } else if (node != started) {
            throw new IllegalStateException(this + " was ended while it started");
        }
    }

    private synchronized void over(NodeStart begun) {
        if (starting == begun) {
            starting = null;
        }
    }

    /** Ends its start, if it has begun and does not serve yet. */
    void cancelStart() {
        NodeStart begun;
        synchronized (this) {
            begun = starting;
            starting = null;
        }
        if (begun != null) {
            begun.cancel();
        }
    }

    void stop() {
        cancelStart();
        EmbeddedNode running = take();
        if (running != null) {
            running.stop();
        }
    }

    void kill() {
        cancelStart();
        EmbeddedNode running = take();
        if (running != null) {
            running.kill();
        }
    }

    /** Ends it for good. */
    void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        kill();
        FreePorts.release(ports);
    }

    private synchronized @Nullable EmbeddedNode take() {
        EmbeddedNode running = node;
        node = null;
        return running;
    }

    synchronized boolean isRunning() {
        return node != null;
    }

    synchronized void apply(List<Path> files, Map<String, String> variables) {
        Objects.requireNonNull(node, "the broker has stopped").apply(files, variables);
    }

    synchronized String kafka() {
        return NodeSpec.HOST + ":" + spec.kafkaPort();
    }

    synchronized String http() {
        return httpUrl;
    }

    synchronized String listener(String name) {
        Integer port = listenerPorts.get(name.toUpperCase(Locale.ROOT));
        if (port == null) {
            throw new IllegalArgumentException(this + " has no listener " + name + ", only " + listenerPorts.keySet());
        }
        return NodeSpec.HOST + ":" + port;
    }

    synchronized void reconfigure(Map<String, String> changes) {
        spec = spec.with(changes);
    }

    synchronized int controlPort() {
        return spec.controlPort();
    }

    @Override
    public String toString() {
        return "broker " + number;
    }
}
