package io.ottla.protocol.net.memory;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * The order in which waiting requests get memory: smallest first. The oldest request goes next once as many bytes as it needs have
 * overtaken it, so no request starves. Holds at most one entry per connection. Not thread-safe.
 */
public final class ReservationQueue {
    private final NavigableSet<Entry> byAge = new TreeSet<>(Comparator.comparingLong(Entry::number));
    private final NavigableSet<Entry> bySize =
            new TreeSet<>(Comparator.comparingLong(Entry::bytes).thenComparingLong(Entry::number));
    private long nextNumber;
    private long overtakingBytes;

    /** A waiting request, numbered in order of arrival. */
    public record Entry(long number, long bytes, Runnable onGranted) {}

    Entry add(long bytes, Runnable onGranted) {
        Entry entry = new Entry(nextNumber++, bytes, onGranted);
        byAge.add(entry);
        bySize.add(entry);
        return entry;
    }

    /** Returns whether the entry was still waiting. */
    boolean remove(Entry entry) {
        if (!byAge.isEmpty() && byAge.first().number() == entry.number()) {
            overtakingBytes = 0;
        }
        bySize.remove(entry);
        return byAge.remove(entry);
    }

    boolean isEmpty() {
        return byAge.isEmpty();
    }

    /** Grants requests in order until {@code take} refuses the bytes of one. */
    void grant(LongPredicate take) {
        while (!byAge.isEmpty()) {
            Entry next = overtakingBytes >= byAge.first().bytes() ? byAge.first() : bySize.first();
            if (!take.test(next.bytes())) {
                return;
            }
            overtakingBytes += next.bytes();
            remove(next);
            next.onGranted().run();
        }
    }
}
