package io.ottla.protocol.sasl;

import io.ottla.limits.HeapBudget;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the JDK's replay cache, which keeps each Kerberos login and has no limit of its own. Forgetting a login early would admit
 * its replay, so further logins wait instead. Only a valid ticket uses the budget. Thread-safe.
 */
final class ReplayBudget {
    /** Twice the usual clock skew, because the JDK counts from the client's time, which may be ahead. */
    static final long REMEMBERED_MS = 605_000;

    /** The JDK's entry with two names and a hash, and the entry here. */
    private static final int LOGIN_BYTES = 384;

    /** The JDK has one cache for all listeners. */
    static final ReplayBudget OF_PROCESS =
            new ReplayBudget(HeapBudget.KERBEROS_REPLAYS.count(LOGIN_BYTES, Integer.MAX_VALUE));

    /** The last quarter is for addresses that have less than this fraction, so that a few cannot keep the others out. */
    private static final int MODEST_FRACTION = 64;

    private final int capacity;
    private final Deque<Remembered> logins = new ArrayDeque<>();
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();

    private record Remembered(InetAddress client, long atMs) {}

    ReplayBudget(int capacity) {
        this.capacity = capacity;
    }

    /** Whether the ticket of this client may be checked now. */
    synchronized boolean hasRoomFor(InetAddress client, long nowMs) {
        while (!logins.isEmpty() && nowMs - logins.getFirst().atMs() > REMEMBERED_MS) {
            byAddress.computeIfPresent(
                    logins.removeFirst().client(), (address, count) -> count == 1 ? null : count - 1);
        }
        boolean modest = byAddress.getOrDefault(client, 0) < capacity / MODEST_FRACTION;
        return logins.size() < (modest ? capacity : capacity - capacity / 4);
    }

    /** The JDK has put a login into its cache. */
    synchronized void remember(InetAddress client, long nowMs) {
        logins.addLast(new Remembered(client, nowMs));
        byAddress.merge(client, 1, Integer::sum);
    }
}
