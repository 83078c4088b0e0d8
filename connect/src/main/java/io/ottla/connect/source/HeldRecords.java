package io.ottla.connect.source;

import io.ottla.connect.offsets.state.SourceProgress;
import io.ottla.connect.offsets.state.SourceProgress.Ticket;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * The polled records that have not entered a transaction. Those of a shared offset wait here for the last of them, so that a transaction
 * can end after any poll, and a stop leaves none of them written. Not thread-safe.
 */
final class HeldRecords {
    private static final long MAX_BYTES = 16 << 20;

    private final SourceProgress<Map<String, ?>, Map<String, ?>> progress;
    private final Queue<Ticket<Map<String, ?>, Map<String, ?>>> tickets = new ArrayDeque<>();

    /** One for each of the first tickets. The other records are not converted yet. */
    private final Queue<Held> converted = new ArrayDeque<>();

    private int writable;
    private long bytes;
    private long pausedMs = Long.MIN_VALUE;
    private boolean retrying;

    private record Held(Consumer<Ticket<Map<String, ?>, Map<String, ?>>> write, long bytes, long sinceMs) {}

    HeldRecords(SourceProgress<Map<String, ?>, Map<String, ?>> progress) {
        this.progress = progress;
    }

    /** Takes the tickets of a poll. */
    void polled(List<Ticket<Map<String, ?>, Map<String, ?>>> polled, long nowMs) {
        if (retrying) {
            retrying = false;
            paused(nowMs);
        }
        tickets.addAll(polled);
        writable = progress.countWholeGroups(tickets);
    }

    /** Takes the action that writes the next polled record. */
    void add(Consumer<Ticket<Map<String, ?>, Map<String, ?>>> write, long size, long nowMs) {
        converted.add(new Held(write, size, nowMs));
        bytes += size;
        writeWholeGroups();
        if (bytes > MAX_BYTES) {
            writeAll();
        }
    }

    void writeWholeGroups() {
        while (writable > 0 && !converted.isEmpty()) {
            Held next = converted.remove();
            writable--;
            bytes -= next.bytes();
            next.write().accept(tickets.remove());
        }
    }

    /** Stops waiting for the offsets so far. A restart before their end repeats these records. */
    void writeAll() {
        progress.endPoll();
        tickets.forEach(progress::split);
        writable = tickets.size();
        writeWholeGroups();
    }

    /** Writes the records that waited only for a poll that returns at once. Returns whether there were any. */
    boolean pollWaits() {
        int before = tickets.size();
        if (!retrying && before > 0) {
            progress.pollWaits();
            writable = progress.countWholeGroups(tickets);
            writeWholeGroups();
        }
        return tickets.size() < before;
    }

    /** A pause does not count as waiting, because the plugin is not asked for the rest of its records. */
    void paused(long nowMs) {
        pausedMs = nowMs;
    }

    /** Nor does the time from a retry to the next records, because the plugin may return the held ones again. */
    void retrying() {
        retrying = true;
    }

    boolean isEmpty() {
        return tickets.isEmpty();
    }

    /** Whether a record has waited since this time. */
    boolean waitsSince(long timeMs) {
        return !retrying
                && pausedMs <= timeMs
                && !converted.isEmpty()
                && converted.element().sinceMs() <= timeMs;
    }
}
