package io.ottla.protocol.api;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/** Tells which of the last 1,024 misrouted clients keep coming back. A client that reaches any right node learns the new addresses at once. */
final class RefusedClients {
    /** How long a client may come back before it counts as lost. */
    static final long TOLERATED_MS = 2_000;

    /** A longer silence ends a client's series of refusals. By default it retries each node about once a second. */
    static final long FORGOTTEN_MS = 10_000;

    static final int REMEMBERED = 1_024;

    private static final int TOLERATED_REFUSALS = 2;

    /** The hash bounds the size; a client id may have 32 KiB. */
    private record Client(InetAddress address, int clientIdHash) {}

    private record Series(long firstMs, long lastMs, int refusals) {}

    private final Map<Client, Series> series = new LinkedHashMap<>();

    /** Notes a refusal, and returns whether the client is lost. Its series then begins anew. Any thread may call it. */
    synchronized boolean isLost(InetAddress address, String clientId, long nowMs) {
        Client client = new Client(address, clientId.hashCode());
        Series before = series.remove(client);
        if (before == null || nowMs - before.lastMs() > FORGOTTEN_MS) {
            before = new Series(nowMs, nowMs, 0);
        }
        if (before.refusals() >= TOLERATED_REFUSALS && nowMs - before.firstMs() >= TOLERATED_MS) {
            return true;
        }
        if (series.size() == REMEMBERED) {
            series.remove(series.keySet().iterator().next());
        }
        series.put(client, new Series(before.firstMs(), nowMs, before.refusals() + 1));
        return false;
    }
}
