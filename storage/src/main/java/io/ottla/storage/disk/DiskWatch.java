package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the calls to one disk that have not returned (safety rule M11). Reads and writes count on every thread. Fsyncs, renames and the like
 * can be slow on a healthy but busy disk, so they count only on threads that clients wait for.
 *
 * <p>Calls come from any thread; one thread at a time calls {@link #look}.
 */
public final class DiskWatch {
    /** The most calls that are tracked at once. A further call is not watched, because enough others then show the hang. */
    static final int PLACES = 128;

    /** What the names of the write-ahead log's files begin with. */
    public static final String WRITE_AHEAD = "write-ahead-";

    private static final int UNWATCHED = -1;
    private static final ThreadLocal<Boolean> AWAITED = ThreadLocal.withInitial(() -> false);

    private final AtomicReferenceArray<@Nullable Call> calls = new AtomicReferenceArray<>(PLACES);

    private final Fsyncs fsyncs = new Fsyncs();

    /** A call that has not returned; {@code action} is what it does, such as "reading". */
    public record Waiting(String action, Path file, long waitedMs) {}

    /** A disk operation without a result. */
    public interface Change {
        void run() throws IOException;
    }

    interface Operation<T> {
        T run() throws IOException;
    }

    private static final class Call {
        final String action;
        final Path file;
        boolean seen;
        long waitedMs;

        Call(String action, Path file) {
            this.action = action;
            this.file = file;
        }
    }

    /** Marks the calling thread as one that clients wait for, so that all its disk calls are watched from now on. */
    public static void clientsAwaitThisThread() {
        AWAITED.set(true);
    }

    /** Runs work that clients wait for, so that all its disk calls are watched on whichever thread it runs. */
    public static void whileClientsWait(Change work) throws IOException {
        boolean before = AWAITED.get();
        AWAITED.set(true);
        try {
            work.run();
        } finally {
            AWAITED.set(before);
        }
    }

    /** Returns the call that has waited longest. A wait counts from the first look that sees it, so a process pause does not count. */
    public Optional<Waiting> look(long msSinceLastLook) {
        Call longest = null;
        for (int place = 0; place < PLACES; place++) {
            Call call = calls.get(place);
            if (call != null) {
                call.waitedMs += call.seen ? msSinceLastLook : 0;
                call.seen = true;
                longest = longest == null || call.waitedMs > longest.waitedMs ? call : longest;
            }
        }
        return Optional.ofNullable(longest).map(call -> new Waiting(call.action, call.file, call.waitedMs));
    }

    /** Registers a read or a write, and returns its slot for {@link #end}. */
    int begin(String action, Path file) {
        Call call = new Call(action, file);
        // Threads start in different cache lines.
        int first = (int) Thread.currentThread().threadId() * 17;
        for (int step = 0; step < PLACES; step++) {
            int place = Math.floorMod(first + step, PLACES);
            if (calls.compareAndSet(place, null, call)) {
                return place;
            }
        }
        return UNWATCHED;
    }

    void end(int place) {
        if (place != UNWATCHED) {
            calls.setRelease(place, null);
        }
    }

    /** The fsyncs that have returned. */
    public Fsyncs fsyncs() {
        return fsyncs;
    }

    /** Runs and counts an fsync, and watches it only if clients wait for this thread. */
    void force(Path file, Change fsync) throws IOException {
        boolean awaited = AWAITED.get();
        int place = awaited ? begin("forcing", file) : UNWATCHED;
        long startNanos = System.nanoTime();
        try {
            fsync.run();
        } finally {
            end(place);
        }
        boolean shared = String.valueOf(file.getFileName()).startsWith(WRITE_AHEAD);
        Fsyncs.Kind ofOne = awaited ? Fsyncs.Kind.OWN : Fsyncs.Kind.BACKGROUND;
        fsyncs.add(shared ? Fsyncs.Kind.SHARED : ofOne, System.nanoTime() - startNanos);
    }

    /** Runs a call, and watches it only if clients wait for this thread. */
    <T> T ifAwaited(String action, Path file, Operation<T> operation) throws IOException {
        int place = AWAITED.get() ? begin(action, file) : UNWATCHED;
        try {
            return operation.run();
        } finally {
            end(place);
        }
    }
}
