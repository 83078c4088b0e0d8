package io.ottla.limits.clients;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The last metrics that each client has pushed to this node (KIP-714). They go when it stops pushing. Thread-safe. */
public final class ClientPushes {
    /** The most values of one client. */
    public static final int MAX_OF_A_CLIENT = 1_000;

    static final int MAX_VALUES = 20_000;
    /** A client may be late by half of its interval, and may miss a push. */
    private static final int KEPT_INTERVALS = 3;

    private final LongSupplier nanos;
    private final Map<List<String>, Kept> byClient = new HashMap<>();
    private long values;
    private long omitted;
    private long sweptAtNanos;

    /**
     * One value.
     *
     * @param attributes such as {@code topic=orders}, with commas between them
     */
    public record Value(String name, String attributes, double value) {}

    /** The last push of one instance of a client. */
    public record Push(ClientKey key, String instanceId, List<Value> values) {}

    private record Kept(Push push, long untilNanos) {
        int size() {
            return 1 + push.values().size();
        }
    }

    ClientPushes(LongSupplier nanos) {
        this.nanos = nanos;
        this.sweptAtNanos = nanos.getAsLong();
    }

    /**
     * Replaces a client's values, as far as there is room.
     *
     * @param leftOut how many further ones it has pushed
     */
    public synchronized void put(Push push, int intervalMs, int leftOut) {
        remove(push.key(), push.instanceId());
        long nowNanos = nanos.getAsLong();
        if (nowNanos - sweptAtNanos > TimeUnit.SECONDS.toNanos(1)) {
            sweep(nowNanos);
        }
        Kept kept = new Kept(
                push, nowNanos + TimeUnit.MILLISECONDS.toNanos(Math.max(10_000L, (long) KEPT_INTERVALS * intervalMs)));
        boolean fits = values + kept.size() <= MAX_VALUES;
        if (fits) {
            byClient.put(List.of(push.key().user(), push.instanceId()), kept);
            values += kept.size();
        }
        omitted += leftOut + (fits ? 0 : push.values().size());
    }

    /** The client has ended. */
    public synchronized void remove(ClientKey key, String instanceId) {
        Kept gone = byClient.remove(List.of(key.user(), instanceId));
        values -= gone == null ? 0 : gone.size();
    }

    /** The pushes that are not too old. */
    public synchronized List<Push> all() {
        sweep(nanos.getAsLong());
        return byClient.values().stream().map(Kept::push).toList();
    }

    /** How many pushed values have found no room since the node started. */
    public synchronized long omitted() {
        return omitted;
    }

    private void sweep(long nowNanos) {
        sweptAtNanos = nowNanos;
        byClient.values().removeIf(kept -> nowNanos - kept.untilNanos() > 0);
        values = byClient.values().stream().mapToLong(Kept::size).sum();
    }
}
