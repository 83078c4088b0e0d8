package io.ottla.http.rest;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.http.rest.kafka.ClientPair;
import io.ottla.http.rest.kafka.KafkaClients;
import io.ottla.http.rest.kafka.ProducerBuffers;
import io.ottla.limits.heap.HeapShare;
import io.ottla.schemas.LruCache;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Right;
import io.ottla.web.endpoint.Rights;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Runs each call with its caller's own Kafka clients, so that the broker applies the caller's ACLs and quotas, and logs its changes.
 * If the clients cannot log in as users, a caller has only an admin client of its own, which names it in the audit log. Thread-safe.
 */
final class CallerEndpoints implements AutoCloseable {
    private static final int MAX_ACTIVE_USERS = 100;
    private static final int MAX_TABLES = 256;
    private static final Duration EXPIRY_CHECK = Duration.ofSeconds(15);

    private final KafkaClients proxy;
    private final BiFunction<KafkaClients, Rights, List<Endpoint>> table;
    private final LruCache<Rights, List<Endpoint>> tables = new LruCache<>(MAX_TABLES);
    private final ClientPool<ClientPair> pool;
    private final Cancellable expiry;

    /** {@code table} builds the endpoints for one caller, always in the same order. */
    CallerEndpoints(ActorSystem<?> system, KafkaClients proxy, BiFunction<KafkaClients, Rights, List<Endpoint>> table) {
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        int producers = KafkaClients.maxProducers(system);
        ProducerBuffers buffers = new ProducerBuffers(HeapShare.PRODUCER_BUFFERS.bytes(), MAX_ACTIVE_USERS * producers);
        this.proxy = proxy;
        this.table = table;
        this.pool = new ClientPool<>(
                MAX_ACTIVE_USERS,
                principal -> new ClientPair(
                        proxy.settings(), proxy.settings().clients().as(principal), buffers, producers),
                idle -> {
                    tables.clear();
                    blocking.execute(() -> idle.close(Duration.ofMillis(KafkaClients.DELIVERY_TIMEOUT_MS)));
                });
        this.expiry = system.scheduler()
                .scheduleWithFixedDelay(
                        EXPIRY_CHECK,
                        EXPIRY_CHECK,
                        () -> pool.expire(
                                nowMs(),
                                buffers.isFull()
                                        ? 0
                                        : proxy.settings().instanceTimeout().toMillis()),
                        system.executionContext());
    }

    List<Endpoint> all() {
        List<Endpoint> described = table.apply(proxy, Rights.ALL);
        return IntStream.range(0, described.size())
                .mapToObj(index -> guarded(described.get(index))
                        .answeredBy(call ->
                                tableOf(call, described).get(index).handler().handle(call)))
                .toList();
    }

    /** If the broker cannot check the callers' rights, an endpoint keeps the default right. */
    private Endpoint guarded(Endpoint endpoint) {
        return proxy.settings().clients().actsForUsers()
                ? endpoint.needs(endpoint.right().orElse(Right.NONE))
                : endpoint;
    }

    private List<Endpoint> tableOf(Call call, List<Endpoint> shared) {
        if (proxy.settings().clients().actsForUsers()) {
            return tables.get(
                    call.rights().withApi("REST proxy"),
                    rights ->
                            table.apply(new KafkaClients(proxy, () -> pool.get(rights.principal(), nowMs())), rights));
        }
        if (call.caller().equals(Caller.ANONYMOUS)) {
            return shared;
        }
        return tables.get(
                new Rights(Rights.ALL.authority(), call.caller(), Rights.ALL.address(), Rights.ALL.api()),
                rights -> table.apply(
                        proxy.settings().clients().vouches()
                                ? proxy.administeredBy(() -> pool.find(rights.principal(), nowMs()))
                                : proxy,
                        rights));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** The node closes the remaining clients with those of the part. */
    @Override
    public void close() {
        expiry.cancel();
    }
}
