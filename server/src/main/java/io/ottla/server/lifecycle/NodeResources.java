package io.ottla.server.lifecycle;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The resources that a node has opened. They are closed in reverse order, even if closing one fails. */
public final class NodeResources implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeResources.class);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /** Returns the resource. */
    public synchronized <T extends AutoCloseable> T add(T resource) {
        open.push(resource);
        return resource;
    }

    /** Closes everything once; the first failure is thrown when all is closed. */
    @Override
    public synchronized void close() {
        RuntimeException first = null;
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception | Error e) {
                log.error("a part of the node could not be closed", e);
                first = first == null ? new IllegalStateException("the node was not closed cleanly", e) : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
