package io.ottla.protocol.metrics;

import io.ottla.limits.clients.ClientLoads;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.ApiKeys;

/** The connection and request metrics of a Kafka port. Cheap enough to update on every request. Thread-safe. */
public final class RequestMetrics {
    private final ConcurrentMap<ApiKeys, ApiMetrics> byApi = new ConcurrentHashMap<>();
    private final TrafficMetrics traffic = new TrafficMetrics();
    private final QuotaMetrics quotas = new QuotaMetrics();
    private final ClientLoads clients = new ClientLoads(System::nanoTime);
    private final ApiMetrics consumerFetches = new ApiMetrics(new ErrorCounts());
    private final ApiMetrics followerFetches = new ApiMetrics(new ErrorCounts());
    private final ConcurrentMap<String, Integer> connectionsByListener = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, AuthenticationMetrics> authentications = new ConcurrentHashMap<>();
    private final AtomicInteger queuedRequests = new AtomicInteger();
    private final LongAdder acceptedConnections = new LongAdder();
    private final LongAdder refusedConnections = new LongAdder();
    private final LongAdder idleConnectionsClosed = new LongAdder();
    private final LongAdder refusedNodeConnections = new LongAdder();
    private final LongAdder badRequests = new LongAdder();

    /** The counters of an API; made at its first request. */
    public ApiMetrics of(ApiKeys api) {
        ApiMetrics found = byApi.get(api);
        return found != null ? found : byApi.computeIfAbsent(api, this::create);
    }

    private ApiMetrics create(ApiKeys api) {
        return new ApiMetrics(api == ApiKeys.PRODUCE ? traffic.produceErrors() : new ErrorCounts());
    }

    /** The followers' or the consumers' share of the Fetch requests. Errors are counted only for Fetch as a whole. */
    public ApiMetrics fetches(boolean fromFollower) {
        return fromFollower ? followerFetches : consumerFetches;
    }

    /** The counters by Kafka's request name: each API that was called, FetchConsumer and FetchFollower. */
    public Map<String, ApiMetrics> byRequestName() {
        Map<String, ApiMetrics> named = new HashMap<>();
        byApi.forEach((api, counters) -> named.put(api.name, counters));
        named.put("FetchConsumer", consumerFetches);
        named.put("FetchFollower", followerFetches);
        return named;
    }

    /** Counts a request that waits for earlier requests of its connection. */
    public void requestQueued() {
        queuedRequests.incrementAndGet();
    }

    /** Counts a queued request that was handled or dropped. */
    public void requestDequeued() {
        queuedRequests.decrementAndGet();
    }

    /** Requests that were read and have not reached their handler. */
    public int queuedRequests() {
        return queuedRequests.get();
    }

    /** What is written to and read from topics. */
    public TrafficMetrics traffic() {
        return traffic;
    }

    /** The load of each client. The HTTP port counts here too. */
    public ClientLoads clients() {
        return clients;
    }

    /** The throttled requests and connections. */
    public QuotaMetrics quotas() {
        return quotas;
    }

    /** The authentication counters of a listener. */
    public AuthenticationMetrics authentication(String listener) {
        return authentications.computeIfAbsent(listener, _ -> new AuthenticationMetrics());
    }

    /** The authentication counts by metric name and listener. A listener appears with its first connection. */
    public Map<String, Map<String, Long>> authenticationTotals() {
        Map<String, Map<String, Long>> totals = new HashMap<>();
        for (AuthenticationMetrics.Outcome outcome : AuthenticationMetrics.Outcome.values()) {
            String name = outcome.name().toLowerCase(Locale.ROOT);
            authentications.forEach((listener, counters) ->
                    totals.computeIfAbsent(name, _ -> new HashMap<>()).put(listener, counters.total(outcome)));
        }
        return totals;
    }

    /** Counts a connection that opened. */
    public void connectionOpened(String listener) {
        connectionsByListener.merge(listener, 1, Integer::sum);
        acceptedConnections.increment();
    }

    /** Counts a connection that closed. */
    public void connectionClosed(String listener) {
        connectionsByListener.merge(listener, -1, Integer::sum);
    }

    /** Counts a connection that was over a limit. */
    public void connectionRefused() {
        refusedConnections.increment();
    }

    /** Counts a connection to the port for other nodes that was closed before it had shown a certificate. */
    public void nodeConnectionRefused() {
        refusedNodeConnections.increment();
    }

    /** Connections to the port for other nodes that were closed at its limit. */
    public long refusedNodeConnections() {
        return refusedNodeConnections.sum();
    }

    /** Counts a connection that was closed because nothing moved on it. */
    public void idleConnectionClosed() {
        idleConnectionsClosed.increment();
    }

    /** Counts bytes that were no request this node could read. */
    public void badRequest() {
        badRequests.increment();
    }

    /** The open connections of a listener. */
    public int openConnections(String listener) {
        return connectionsByListener.getOrDefault(listener, 0);
    }

    /** Connections that opened since the start. */
    public long acceptedConnections() {
        return acceptedConnections.sum();
    }

    /** Connections that were refused because of a limit. */
    public long refusedConnections() {
        return refusedConnections.sum();
    }

    /** Connections that were closed because nothing moved on them. */
    public long idleConnectionsClosed() {
        return idleConnectionsClosed.sum();
    }

    /** Requests that could not be read. */
    public long badRequests() {
        return badRequests.sum();
    }
}
