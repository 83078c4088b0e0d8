package io.ottla.limits.heap;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * The work and the caches of a {@link HeapAccount}. Each component counts its own bytes and evicts or refuses in its own way, and asks
 * its meter how many it may have. A meter ends with the counter that it reads. Thread-safe.
 */
public final class WorkMeters {
    /** A meter always has this fraction of its most, so that a flood of one kind stops no other work. */
    private static final int FLOOR_DIVISOR = 8;

    private final LongSupplier roomForWork;
    private final LongSupplier roomForCaches;
    private final List<Meter<?>> meters = new CopyOnWriteArrayList<>();

    WorkMeters(LongSupplier roomForWork, LongSupplier roomForCaches) {
        this.roomForWork = roomForWork;
        this.roomForCaches = roomForCaches;
    }

    /**
     * Counts work from now on.
     *
     * @param used reads the counter on any thread. It takes no lock, and holds no reference to the counter
     */
    public <T> Meter<T> meter(HeapShare share, long mostBytes, T counter, ToLongFunction<T> used) {
        return add(new Meter<>(share, mostBytes / FLOOR_DIVISOR, mostBytes, counter, used, _ -> {}));
    }

    /** Like {@link #meter}, for work that keeps its most however full the heap is. Logins do, so that an operator always gets in. */
    public <T> void watch(HeapShare share, long mostBytes, T counter, ToLongFunction<T> used) {
        add(new Meter<>(share, mostBytes, mostBytes, counter, used, _ -> {}));
    }

    /** Counts a cache from now on. {@code trim} evicts what exceeds the meter's limit. */
    public <T> Meter<T> cache(HeapShare share, long mostBytes, T cache, ToLongFunction<T> used, Consumer<T> trim) {
        return add(new Meter<>(share, mostBytes / FLOOR_DIVISOR, mostBytes, cache, used, trim));
    }

    private <T> Meter<T> add(Meter<T> meter) {
        meters.removeIf(old -> old.counter.refersTo(null));
        meters.add(meter);
        return meter;
    }

    long used(HeapShare share) {
        return meters.stream()
                .filter(meter -> meter.share == share)
                .mapToLong(Meter::used)
                .sum();
    }

    OptionalLong limit(HeapShare share) {
        return meters.stream()
                .filter(meter -> meter.share == share && !meter.counter.refersTo(null))
                .mapToLong(Meter::limit)
                .reduce(Long::sum);
    }

    void trimCaches() {
        meters.forEach(Meter::trim);
    }

    private long usedByAll(boolean onlyCaches) {
        long bytes = 0;
        for (Meter<?> meter : meters) {
            bytes += !onlyCaches || meter.isCache() ? meter.used() : 0;
        }
        return bytes;
    }

    /** One component's use of a share. */
    public final class Meter<T> {
        private final HeapShare share;
        private final long leastBytes;
        private final long mostBytes;
        private final WeakReference<T> counter;
        private final ToLongFunction<T> used;
        private final Consumer<T> trim;

        private Meter(
                HeapShare share, long leastBytes, long mostBytes, T counter, ToLongFunction<T> used, Consumer<T> trim) {
            this.share = share;
            this.leastBytes = leastBytes;
            this.mostBytes = mostBytes;
            this.counter = new WeakReference<>(counter);
            this.used = used;
            this.trim = trim;
        }

        /** The bytes that the component may have now: its most, or less while the heap has no room for that. */
        public long limit() {
            long free = isCache()
                    ? roomForCaches.getAsLong() - usedByAll(true)
                    : roomForWork.getAsLong() - usedByAll(false);
            return Math.max(leastBytes, Math.min(mostBytes, used() + free));
        }

        /** Whether the component may have so many bytes in all. Cheap while they are few. */
        public boolean allows(long bytes) {
            return bytes <= leastBytes || bytes <= limit();
        }

        private boolean isCache() {
            return share.kind() == HeapShare.Kind.CACHE;
        }

        private long used() {
            T alive = counter.get();
            return alive == null ? 0 : used.applyAsLong(alive);
        }

        private void trim() {
            T alive = counter.get();
            if (alive != null && isCache() && !allows(used())) {
                trim.accept(alive);
            }
        }
    }
}
