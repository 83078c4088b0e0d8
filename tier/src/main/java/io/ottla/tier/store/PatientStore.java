package io.ottla.tier.store;

import io.ottla.limits.retry.Backoff;
import io.ottla.tier.store.StoreException.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Repeats a failed request after a pause that doubles, so that one hiccup of the store does not end a long job. It repeats none that has
 * delivered something.
 */
public record PatientStore(ObjectStore store, PatientStore.Pause pause) implements ObjectStore {
    private static final int ATTEMPTS = 4;
    private static final Backoff BACKOFF = new Backoff(300, 1_200);
    private static final Set<Kind> PASSING = Set.of(Kind.THROTTLED, Kind.UNAVAILABLE);

    /** Bytes that were damaged on their way to the store can be sent again. */
    private static final Set<Kind> PASSING_FOR_PUTS = Set.of(Kind.THROTTLED, Kind.UNAVAILABLE, Kind.DAMAGED);

    /** Waits between two attempts. */
    public interface Pause {
        /** Returns after about so long. Fails if no attempt is to follow. */
        void about(long ms) throws StoreException;
    }

    private interface Request {
        void send(AtomicBoolean delivered) throws IOException;
    }

    private void patiently(Request request) throws IOException {
        patiently(PASSING, request);
    }

    private void patiently(Set<Kind> passing, Request request) throws IOException {
        long pauseMs = 0;
        for (int attempt = 1; ; attempt++) {
            AtomicBoolean delivered = new AtomicBoolean();
            try {
                request.send(delivered);
                return;
            } catch (StoreException failure) {
                if (!passing.contains(failure.kind()) || delivered.get() || attempt == ATTEMPTS) {
                    throw failure;
                }
            }
            pauseMs = BACKOFF.nextMs(pauseMs);
            pause.about(pauseMs);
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
        patiently(PASSING_FOR_PUTS, delivered -> store.put(key, content));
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

    @Override
    public void deleteAll(List<String> keys) throws IOException {
        patiently(delivered -> store.deleteAll(keys));
    }

    /** The store is the node's, and stays open. */
    @Override
    public void close() {}
}
