package io.ottla.protocol.metrics;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bytes that this node has sent to other racks. Thread-safe. */
public final class RackTraffic {
    private final Map<Cause, LongAdder> crossed = new EnumMap<>(Cause.class);
    private final LongAdder toKnownRacks = new LongAdder();

    /** Why bytes cross. The names are labels of a metric. */
    public enum Cause {
        /** Records for followers in sync, of topics that replicate directly. */
        REPLICATION,
        /** Records for followers that are not in sync, those of moves included. */
        CATCH_UP,
        /** Records for followers in sync, of topics that should replicate through the store. */
        FALLBACK,
        /** Records of such topics that must not wait for the store. */
        URGENT,
        /** Pointers into the store. */
        POINTERS,
        /** Records for consumers that name another rack. */
        CONSUMERS
    }

    RackTraffic() {
        Stream.of(Cause.values()).forEach(cause -> crossed.put(cause, new LongAdder()));
    }

    public void add(Cause cause, long bytes) {
        Objects.requireNonNull(crossed.get(cause)).add(bytes);
    }

    /** Counts records for a consumer that has named its rack. */
    public void consumed(boolean inOtherRack, long bytes) {
        toKnownRacks.add(bytes);
        add(Cause.CONSUMERS, inOtherRack ? bytes : 0);
    }

    /** The bytes for consumers that have named any rack. */
    public long toKnownRacks() {
        return toKnownRacks.sum();
    }

    /** The bytes by the label of their cause. */
    public Map<String, Long> byCause() {
        return crossed.entrySet().stream()
                .collect(Collectors.toMap(
                        one -> one.getKey().name().toLowerCase(Locale.ROOT),
                        one -> one.getValue().sum()));
    }
}
