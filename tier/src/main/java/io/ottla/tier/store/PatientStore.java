package io.ottla.tier.restore;

import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Repeats requests, so that one hiccup of the store does not end an operator's long job. It repeats none that has delivered something. */
public record PatientStore(ObjectStore store) implements ObjectStore {
    private static final int ATTEMPTS = 4;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private interface Request {
        void send(AtomicBoolean delivered) throws IOException;
    }

    private static void patiently(Request request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            AtomicBoolean delivered = new AtomicBoolean();
            try {
                request.send(delivered);
                return;
            } catch (StoreException failure) {
                boolean lasts = switch (failure.kind()) {
                    case MISSING, DAMAGED, REFUSED -> true;
                    default -> false;
                };
                if (lasts || delivered.get() || attempt == ATTEMPTS) {
                    throw failure;
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos() * attempt);
        }
    }

    private static OutputStream noting(OutputStream target, AtomicBoolean delivered) {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                delivered.set(true);
                target.write(value);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                delivered.set(true);
                target.write(bytes, from, length);
            }
        };
    }

    @Override
    public void put(String key, Content content) throws IOException {
        patiently(delivered -> store.put(key, content));
    }

    @Override
    public void get(String key, OutputStream target) throws IOException {
        patiently(delivered -> store.get(key, noting(target, delivered)));
    }

    @Override
    public void get(String key, long position, long length, OutputStream target) throws IOException {
        patiently(delivered -> store.get(key, position, length, noting(target, delivered)));
    }

    @Override
    public void list(String folder, Consumer<StoredObject> visitor) throws IOException {
        patiently(delivered -> store.list(folder, visitor.andThen(object -> delivered.set(true))));
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        List<String> names = new ArrayList<>();
        patiently(delivered -> names.addAll(store.folders(folder)));
        return names;
    }

    @Override
    public void delete(String key) throws IOException {
        patiently(delivered -> store.delete(key));
    }

    /** The store is the node's, and stays open. */
    @Override
    public void close() {}
}
