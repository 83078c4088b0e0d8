package io.ottla.tier.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides what the cache of records holds. Space is reserved before a load, and loads that find none wait in order. The owner
 * synchronizes access.
 *
 * @param <R> a range of records; compared by identity
 */
public final class CacheSpace<R> {
    /** A range that is not read to its end is safe from read-ahead for so long. */
    public static final long SAFE_MS = 30_000;

    /** An unread range is safe from waiting readers for so long. Its own reader takes it at once, unless that is gone or busy. */
    private static final long UNREAD_MS = 2_000;

    /** What a file costs at least, so that the number of ranges is bounded too. */
    static final long LEAST_BYTES = 64 * 1024;

    private final long capacity;
    private final Map<R, Held> held = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<R, Long> waiting = new LinkedHashMap<>();
    private long used;

    private enum Stage {
        LOADING,
        UNREAD,
        PARTLY_READ,
        READ
    }

    private record Held(long bytes, Stage stage, long sinceMs) {}

    /** The ranges that may be loaded now, and those that must be deleted first. */
    public record Turn<R>(List<R> admitted, List<R> evicted) {}

    /** An empty cache of so many bytes. One larger range may lie in it alone. */
    public CacheSpace(long capacity) {
        this.capacity = capacity;
    }

    /** The bytes that are reserved or in use. */
    public long used() {
        return used;
    }

    /** Asks for space for a range that a reader waits for. */
    public Turn<R> request(R range, long bytes, long nowMs) {
        waiting.put(range, Math.max(LEAST_BYTES, bytes));
        return next(nowMs);
    }

    /** Asks for space to read ahead. The range is admitted now or never. */
    public Turn<R> offer(R range, long bytes, long nowMs) {
        List<R> evicted = new ArrayList<>();
        boolean admitted = waiting.isEmpty() && reserve(range, Math.max(LEAST_BYTES, bytes), false, nowMs, evicted);
        return new Turn<>(admitted ? List.of(range) : List.of(), evicted);
    }

    /** Admits the waiting ranges for which there is space by now. */
    public Turn<R> next(long nowMs) {
        List<R> admitted = new ArrayList<>();
        List<R> evicted = new ArrayList<>();
        for (Map.Entry<R, Long> first : waiting.entrySet()) {
            if (!reserve(first.getKey(), first.getValue(), true, nowMs, evicted)) {
                break;
            }
            admitted.add(first.getKey());
        }
        admitted.forEach(waiting::remove);
        return new Turn<>(admitted, evicted);
    }

    private boolean reserve(R range, long bytes, boolean awaited, long nowMs, List<R> evicted) {
        Map<R, Held> victims = new LinkedHashMap<>();
        long lacking = Math.min(used, used + bytes - capacity);
        lacking = choose(lacking, one -> isSpent(one, nowMs), victims);
        if (awaited) {
            lacking = choose(lacking, one -> one.stage() == Stage.PARTLY_READ, victims);
            lacking =
                    choose(lacking, one -> one.stage() == Stage.UNREAD && nowMs - one.sinceMs() >= UNREAD_MS, victims);
        }
        if (lacking > 0) {
            return false;
        }
        victims.keySet().forEach(this::release);
        evicted.addAll(victims.keySet());
        held.put(range, new Held(bytes, Stage.LOADING, nowMs));
        used += bytes;
        return true;
    }

    private static boolean isSpent(Held one, long nowMs) {
        return one.stage() == Stage.READ || (one.stage() != Stage.LOADING && nowMs - one.sinceMs() >= SAFE_MS);
    }

    /** Adds victims, the one unused longest first. Returns how many bytes are still lacking. */
    private long choose(long lacking, Predicate<Held> may, Map<R, Held> victims) {
        long left = lacking;
        for (Iterator<Map.Entry<R, Held>> each = held.entrySet().iterator(); left > 0 && each.hasNext(); ) {
            Map.Entry<R, Held> one = each.next();
            if (may.test(one.getValue()) && victims.put(one.getKey(), one.getValue()) == null) {
                left -= one.getValue().bytes();
            }
        }
        return left;
    }

    /** A range is in its file. */
    public void loaded(R range, long nowMs) {
        held.computeIfPresent(range, (same, was) -> new Held(was.bytes(), Stage.UNREAD, nowMs));
    }

    /** Somebody has read from a range. Returns whether ranges wait for space. */
    public boolean read(R range, boolean toItsEnd, long nowMs) {
        held.computeIfPresent(
                range, (same, was) -> new Held(was.bytes(), toItsEnd ? Stage.READ : Stage.PARTLY_READ, nowMs));
        return !waiting.isEmpty();
    }

    /** Gives the space of a range back. */
    public void release(R range) {
        Held was = held.remove(range);
        used -= was == null ? 0 : was.bytes();
    }

    /** Gives up all ranges that have been read or have waited too long for it, and returns them. */
    public List<R> dropSpent(long nowMs) {
        Map<R, Held> victims = new LinkedHashMap<>();
        choose(Long.MAX_VALUE, one -> isSpent(one, nowMs), victims);
        victims.keySet().forEach(this::release);
        return List.copyOf(victims.keySet());
    }

    /** Gives up a range if it has been read or has waited too long for it. Returns whether it did. */
    public boolean dropIfSpent(R range, long nowMs) {
        Held one = held.get(range);
        boolean spent = one != null && isSpent(one, nowMs);
        if (spent) {
            release(range);
        }
        return spent;
    }
}
