package io.ottla.actors.relay;

import io.ottla.actors.relay.state.Fallback;
import io.ottla.actors.relay.state.Pointer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Writes this node's objects, and deletes each when no follower loads it any more. A sweep deletes what any node has left behind. It needs
 * no common clock: an object that two listings show has outlived its use. Any thread.
 */
final class Leftovers {
    /** A sweep finds what is beyond this bound later. */
    private static final int MOST_OBJECTS = 100_000;

    private final RelayHost host;
    private final Requests requests;
    private final Consumer<String> failed;
    private final long process;
    private final AtomicLong objects = new AtomicLong();
    private final Deque<Written> written = new ArrayDeque<>();
    private boolean deleting;
    private boolean sweeping;
    private boolean usedSinceListing;
    private Optional<Fallback.Cause> trouble = Optional.empty();

    private record Written(String object, long atMs) {}

    /** {@code process} is a random number. {@code failed} is told why the store cannot be used. */
    Leftovers(RelayHost host, Requests requests, long process, Consumer<String> failed) {
        this.host = host;
        this.requests = requests;
        this.process = process;
        this.failed = failed;
    }

    Pointer.ObjectName nextName() {
        return new Pointer.ObjectName(process, objects.incrementAndGet());
    }

    /** Waits for the store. */
    void put(String object, List<byte[]> parts) throws IOException {

        try {
            requests.put(object, parts);
            deleteLater(object);
        } finally {
            sweepLater();
        }
    }

    /** Why the last sweep has failed. */
    synchronized Optional<Fallback.Cause> trouble() {
        return trouble;
    }

    private synchronized void deleteLater(String object) {
        if (written.size() < MOST_OBJECTS) {
            written.add(new Written(object, host.uptimeMs()));
        }
        if (!deleting) {
            deleting = true;
            later(host.times().keptMs(), this::deleteOld);
        }
    }

    private void deleteOld() {
        try {
            requests.delete(takeOld());
        } catch (IOException | RuntimeException failure) {
            failed.accept(Relay.reasonOf(failure));
        }
        synchronized (this) {
            deleting = !written.isEmpty();
            if (deleting) {
                later(host.times().keptMs(), this::deleteOld);
            }
        }
    }

    private synchronized List<String> takeOld() {
        long newestMs = host.uptimeMs() - host.times().keptMs();
        List<String> old = new ArrayList<>();
        while (!written.isEmpty() && written.element().atMs() <= newestMs) {
            old.add(written.remove().object());
        }
        return old;
    }

    /** Some node may leave objects behind from now on. The sweeps go on until a listing is empty. */
    synchronized void sweepLater() {
        usedSinceListing = true;
        if (!sweeping) {
            sweeping = true;
            later(host.times().sweepMs(), () -> sweep(Set.of()));
        }
    }

    private void sweep(Set<String> before) {
        synchronized (this) {
            usedSinceListing = false;
        }
        Set<String> listed = new HashSet<>();
        boolean clean = false;
        Optional<String> fault = Optional.empty();
        try {

            requests.list(object -> {
                if (listed.size() < MOST_OBJECTS) {
                    listed.add(object);
                }
            });
            requests.delete(listed.stream().filter(before::contains).sorted().toList());
            clean = listed.isEmpty();
        } catch (IOException | RuntimeException failure) {
            fault = Optional.of(Relay.reasonOf(failure));
        }
        synchronized (this) {
            long sinceMs = trouble.map(Fallback.Cause::sinceMs).orElse(host.uptimeMs());
            trouble = fault.map(reason -> new Fallback.Cause(reason, sinceMs));
            sweeping = !clean || usedSinceListing;
            if (sweeping) {
                later(host.times().sweepMs(), () -> sweep(listed));
            }
        }
    }

    private void later(long delayMs, Runnable job) {
        host.after(delayMs, () -> host.runBlocking(job));
    }
}
