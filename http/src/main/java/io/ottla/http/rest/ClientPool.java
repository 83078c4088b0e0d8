package io.ottla.http.rest;

import io.ottla.web.endpoint.HttpError;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A bounded pool of clients by principal. A new principal displaces the one that has been idle longest. Thread-safe. */
final class ClientPool<T> {
    static final long MIN_IDLE_MS = 5_000;

    private final int capacity;
    private final Function<String, T> open;
    private final Consumer<T> close;
    private final Map<String, Used<T>> byLastUse = new LinkedHashMap<>();

    private record Used<C>(C clients, long atMs) {}

    /** Neither function may block. */
    ClientPool(int capacity, Function<String, T> open, Consumer<T> close) {
        this.capacity = capacity;
        this.open = open;
        this.close = close;
    }

    /** A principal's clients. Throws an {@link HttpError} with status 429 if the pool is full of active ones. */
    T get(String principal, long nowMs) {
        return find(principal, nowMs)
                .orElseThrow(() -> HttpError.of(
                        429, capacity + " users are active on this node's REST proxy; retry, or use another node"));
    }

    /** A principal's clients; empty if the pool is full of active ones. */
    synchronized Optional<T> find(String principal, long nowMs) {
        Used<T> known = byLastUse.remove(principal);
        if (byLastUse.size() >= capacity && !closeEldest(nowMs - MIN_IDLE_MS)) {
            return Optional.empty();
        }
        T clients = known == null ? open.apply(principal) : known.clients();
        byLastUse.put(principal, new Used<>(clients, nowMs));
        return Optional.of(clients);
    }

    /** Closes the clients that have been idle for so long, and for a few seconds at least. */
    synchronized void expire(long nowMs, long idleMs) {
        boolean closed = true;
        while (closed && !byLastUse.isEmpty()) {
            closed = closeEldest(nowMs - Math.max(MIN_IDLE_MS, idleMs));
        }
    }

    private boolean closeEldest(long idleSinceMs) {
        var entries = byLastUse.values().iterator();
        Used<T> eldest = entries.next();
        if (eldest.atMs() > idleSinceMs) {
            return false;
        }
        entries.remove();
        close.accept(eldest.clients());
        return true;
    }
}
