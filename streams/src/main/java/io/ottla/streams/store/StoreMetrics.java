package io.ottla.streams.store;

import io.ottla.streams.metrics.MetricGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** The metrics of one store. Operations are timed in nanoseconds from level DEBUG on. */
final class StoreMetrics {
    /** Bounds the memory that leaked iterators hold. */
    private static final int MAX_TRACKED_ITERATORS = 1000;

    private final Map<String, Sensor> sensors = new HashMap<>();
    private final Map<AtomicBoolean, Long> openSinceMs = new ConcurrentHashMap<>();
    private final AtomicLong open = new AtomicLong();
    private @Nullable MetricGroup group;
    private @Nullable Sensor age;
    private boolean timing;
    private long restoreNanos;

    void register(MetricGroup debug, List<String> operations, StateStore bytes) {
        group = debug;
        operations.forEach(operation -> sensors.put(operation, debug.operation(operation)));
        List.of("put", "flush", "commit", "restore")
                .forEach(operation -> sensors.put(operation, debug.operation(operation)));
        sensors.put("iterator", debug.spread("iterator-duration"));
        debug.gauge("num-open-iterators", open::get);
        debug.gauge(
                "oldest-iterator-open-since-ms",
                () -> openSinceMs.values().stream().min(Long::compare).orElse(0L));
        if (!bytes.persistent()) {
            debug.gauge("num-keys", () -> countKeys(bytes));
        }
        Sensor endToEnd = debug.at(Sensor.RecordingLevel.TRACE).range("record-e2e-latency");
        age = endToEnd.shouldRecord() ? endToEnd : null;
        timing = debug.enabled();
    }

    /** Returns -1 if the store cannot tell. */
    private static long countKeys(StateStore bytes) {
        try {
            if (bytes instanceof ByteStore builtIn) {
                return builtIn.data.size();
            }
            return bytes instanceof KeyValueStore<?, ?> table ? table.approximateNumEntries() : -1;
        } catch (InvalidStateStoreException closed) {
            return -1;
        }
    }

    /** The group of the store, unless it runs outside a task. */
    Optional<MetricGroup> debug() {
        return Optional.ofNullable(group);
    }

    /** Records the age of a record that wrote to the store, at level TRACE. */
    void recordAge(long timestamp) {
        if (age != null) {
            age.record((double) (System.currentTimeMillis() - timestamp));
        }
    }

    /** Adds to the time spent restoring, which the next commit records as one restoration. */
    void restored(long start) {
        if (timing) {
            restoreNanos += System.nanoTime() - start;
        }
    }

    void committed(long start) {
        stop("commit", start);
        stop("flush", start);
        if (restoreNanos > 0) {
            Objects.requireNonNull(sensors.get("restore")).record((double) restoreNanos);
            restoreNanos = 0;
        }
    }

    long start() {
        return timing ? System.nanoTime() : 0;
    }

    void stop(String operation, long start) {
        if (timing) {
            Objects.requireNonNull(sensors.get(operation)).record((double) (System.nanoTime() - start));
        }
    }

    /** Counts an iterator as open, and times its operation until it is closed. */
    <K, V> KeyValueIterator<K, V> track(String operation, KeyValueIterator<K, V> entries) {
        long start = start();
        AtomicBoolean closed = new AtomicBoolean();
        if (open.incrementAndGet() <= MAX_TRACKED_ITERATORS) {
            openSinceMs.put(closed, System.currentTimeMillis());
        }
        return new Cursor<K, V>(() -> entries.hasNext() ? entries.next() : null, () -> {
            entries.close();
            if (!closed.getAndSet(true)) {
                open.decrementAndGet();
                openSinceMs.remove(closed);
                stop(operation, start);
                stop("iterator", start);
            }
        });
    }
}
