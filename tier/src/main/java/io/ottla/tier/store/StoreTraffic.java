package io.ottla.tier.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts a node's requests to the store. Any thread. */
public final class StoreTraffic {
    /** The status of a request that has succeeded. The others are the kinds of {@link StoreException}, and {@code aborted}. */
    public static final String OK = "ok";

    private final ConcurrentMap<Key, Sums> sums = new ConcurrentHashMap<>();

    /** The operation is {@code put}, {@code get}, {@code list} or {@code delete}. */
    private record Key(String operation, Priority priority, String status) {}

    private record Sums(LongAdder requests, LongAdder bytes, LongAdder nanos) {}

    /**
     * The requests of one kind so far.
     *
     * @param operation {@code put}, {@code get}, {@code list} or {@code delete}
     * @param bytes of records and manifests; only successful requests have any
     */
    public record Count(String operation, Priority priority, String status, long requests, long bytes, long nanos) {}

    void add(String operation, Priority priority, String status, long bytes, long nanos) {
        Sums found = sums.computeIfAbsent(
                new Key(operation, priority, status),
                key -> new Sums(new LongAdder(), new LongAdder(), new LongAdder()));
        found.requests().increment();
        found.bytes().add(bytes);
        found.nanos().add(nanos);
    }

    /** Every kind that has occurred. */
    public List<Count> counts() {
        List<Count> counts = new ArrayList<>();
        sums.forEach((key, sum) -> counts.add(new Count(
                key.operation(),
                key.priority(),
                key.status(),
                sum.requests().sum(),
                sum.bytes().sum(),
                sum.nanos().sum())));
        return counts;
    }
}
