package io.ottla.http.rest.kafka;

import akka.actor.typed.ActorSystem;
import io.ottla.http.rest.settings.RestSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;

/**
 * The admin client and the producer that a request uses: the proxy's own, or its caller's. Thread-safe.
 */
public final class KafkaClients implements AutoCloseable {
    /** How long the producer tries to deliver a record. */
    public static final int DELIVERY_TIMEOUT_MS = 30_000;

    static final long BUFFER_BYTES = 48L << 20;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final RestSettings settings;
    private final Executor executor;
    private final ClientPair own;
    private final Supplier<ClientPair> administering;
    private final Supplier<ClientPair> producing;
    private final ClusterReach reach;

    /** The proxy's own clients. */
    public KafkaClients(RestSettings settings, ActorSystem<?> system) {
        int producers = maxProducers(system);
        ClientPair pair =
                new ClientPair(settings, settings.clients(), new ProducerBuffers(BUFFER_BYTES, producers), producers);
        this.settings = settings;
        this.executor = system.executionContext();
        this.own = pair;
        this.administering = () -> pair;
        this.producing = administering;
        this.reach = new ClusterReach(pair::admin);
    }

    /** A view that looks up its clients for each use, so that a pool may close idle ones. */
    public KafkaClients(KafkaClients proxy, Supplier<ClientPair> acting) {
        this(proxy, acting, acting);
    }

    private KafkaClients(KafkaClients proxy, Supplier<ClientPair> administering, Supplier<ClientPair> producing) {
        this.settings = proxy.settings;
        this.executor = proxy.executor;
        this.own = proxy.own;
        this.administering = administering;
        this.producing = producing;
        this.reach = proxy.reach;
    }

    /** A view with the proxy's producer, and with a caller's admin client whenever there is one. */
    public KafkaClients administeredBy(Supplier<Optional<ClientPair>> caller) {
        return new KafkaClients(this, () -> caller.get().orElse(own), () -> own);
    }

    /** The proxy's own clients, for broker settings that it needs whatever the caller's rights. */
    public KafkaClients asProxy() {
        return new KafkaClients(this, () -> own);
    }

    /** What the clients were made from. */
    public RestSettings settings() {
        return settings;
    }

    /**
     * Asks the cluster. The result is delivered on the dispatcher and not on the client's own thread, which must not be held.
     */
    public <T> CompletionStage<T> ask(Function<Admin, KafkaFuture<T>> question) {
        return question.apply(admin())
                .toCompletionStage()
                .whenComplete((answer, failure) -> {
                    if (failure != null) {
                        reach.suspect(failure);
                    }
                })
                .thenApplyAsync(answer -> answer, executor);
    }

    /** Whether the cluster answers. */
    public ClusterReach reach() {
        return reach;
    }

    /** The client for administration. */
    public Admin admin() {
        return administering.get().admin();
    }

    /** The clients that produce. */
    ClientPair producing() {
        return producing.get();
    }

    /** How many producers a user may have. */
    public static int maxProducers(ActorSystem<?> system) {
        return system.settings().config().getInt("ottla.http.producers");
    }

    @Override
    public void close() {
        own.close(CLOSE_TIMEOUT);
    }
}
