package io.ottla.connect.offsets;

import io.ottla.connect.plugin.Loaded;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** A client that is created at first use, outside the class loader of the calling plugin. Thread-safe. */
final class Lazy<T> {
    private final Loaded<Supplier<T>> factory;
    private @Nullable T client;
    private boolean closed;

    Lazy(ClassLoader worker, Supplier<T> factory) {
        this.factory = new Loaded<>(factory, worker);
    }

    synchronized T get() {
        if (closed) {
            throw new ConnectException("the offsets topic is closed because its connector has stopped");
        }
        if (client == null) {
            client = factory.call(Supplier::get);
        }
        return client;
    }

    /** Forgets this client, so that the next use creates another. */
    synchronized void discard(T used) {
        client = used.equals(client) ? null : client;
    }

    synchronized void close(Consumer<T> closer) {
        closed = true;
        if (client != null) {
            closer.accept(client);
        }
    }
}
