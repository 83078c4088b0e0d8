package io.ottla.http.rest.stream.feed;

import io.ottla.http.rest.format.SharedRecord;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The newest records of one partition, without a hole, from which a stream that is a little behind catches up. Only {@link #from}
 * is for other threads than the tail reader's.
 */
final class Window {
    /** What a run takes beside its records. */
    static final int RUN_BYTES = 128;

    private final Deque<Run> runs = new ArrayDeque<>();
    private volatile long from;
    private long to;
    private long bytes;

    Window(long offset) {
        from = offset;
        to = offset;
    }

    /** The first offset that it covers. */
    long from() {
        return from;
    }

    /** The first offset that has not been read yet. */
    long to() {
        return to;
    }

    /** The heap that its records and their encodings may take. */
    long bytes() {
        return bytes;
    }

    Iterable<Run> runs() {
        return runs;
    }

    /** Adds the run that begins at {@link #to}. Each stream counts a large record for itself, so the window begins anew behind one. */
    void append(Run run) {
        if (run.isLarge()) {
            restartAt(run.to());
        } else {
            runs.addLast(counted(run));
            to = run.to();
        }
    }

    /** Adds what a run has before the window, if the two touch. */
    void prepend(Run run) {
        if (run.from() < from && run.to() >= from && !run.isLarge()) {
            runs.addFirst(counted(run.before(from)));
            from = run.from();
        }
    }

    private Run counted(Run run) {
        run.records().forEach(SharedRecord::share);
        bytes += weight(run);
        return run;
    }

    /** Drops the oldest runs until it has at most so many bytes. */
    void shrinkTo(long maxBytes) {
        while (bytes > maxBytes) {
            Run oldest = runs.removeFirst();
            oldest.records().forEach(SharedRecord::unshare);
            bytes -= weight(oldest);
            from = oldest.to();
        }
    }

    void restartAt(long offset) {
        shrinkTo(0);
        from = offset;
        to = offset;
    }

    private static long weight(Run run) {
        return RUN_BYTES + SharedRecord.WEIGHT * run.bytes();
    }
}
