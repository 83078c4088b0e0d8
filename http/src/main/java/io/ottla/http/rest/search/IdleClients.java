package io.ottla.http.rest.search;

import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.utils.Utils;

/** Lends each call a Kafka client of its principal for exclusive use, and keeps a few for the next calls. */
public final class IdleClients<C extends AutoCloseable> implements AutoCloseable {
    private static final int MAX_IDLE = 8;

    private final Function<String, C> open;
    private final Executor afterIdleTime;
    private final Deque<Idle<C>> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean closed;

    /** Compared by identity, so that the timer of an earlier use does not close the client. */
    private static final class Idle<T> {
        final String principal;
        final T client;

        Idle(String principal, T client) {
            this.principal = principal;
            this.client = client;
        }
    }

    /** A client is closed when the executor runs its task, unless it was used meanwhile. */
    public IdleClients(Function<String, C> open, Executor afterIdleTime) {
        this.open = open;
        this.afterIdleTime = afterIdleTime;
    }

    /** Runs work with a client of this principal. */
    public <R> R use(String principal, Function<C, R> work) {
        Idle<C> entry = new Idle<>(principal, take(principal));
        try {
            return work.apply(entry.client);
        } finally {
            idle.addFirst(entry);
            if (closed || idle.size() > MAX_IDLE) {
                discard(entry);
            } else {
                afterIdleTime.execute(() -> discard(entry));
            }
        }
    }

    private C take(String principal) {
        for (Idle<C> entry : List.copyOf(idle)) {
            if (entry.principal.equals(principal) && idle.remove(entry)) {
                return entry.client;
            }
        }
        return open.apply(principal);
    }

    private void discard(Idle<C> entry) {
        if (idle.remove(entry)) {
            Utils.closeQuietly(entry.client, "an idle Kafka client");
        }
    }

    @Override
    public void close() {
        closed = true;
        idle.forEach(this::discard);
    }
}
