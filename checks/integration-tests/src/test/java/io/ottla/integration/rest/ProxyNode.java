package io.ottla.integration.rest;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.RestProxy;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.http.rest.settings.RestSettingsBuilder;
import io.ottla.web.HttpFront;
import io.ottla.web.health.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A REST proxy of its own in front of a cluster: several of them are the nodes of a proxy without a sticky instance. */
final class ProxyNode implements AutoCloseable {
    private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "proxy");
    private final TestPeers peers = new TestPeers();
    private final RestProxy proxy;
    private final HttpFront front;

    ProxyNode(String bootstrapServers, UnaryOperator<RestSettingsBuilder> change) {
        this(bootstrapServers, change, new UnansweredRegistry(new AtomicInteger()));
    }

    ProxyNode(String bootstrapServers, UnaryOperator<RestSettingsBuilder> change, SchemaFormats schemas) {
        proxy = new RestProxy(
                system,
                () -> change.apply(RestSettings.builder(ClusterClients.anonymous(bootstrapServers), peers))
                        .build(),
                (endpoint, status, nanos) -> {},
                schemas);
        front = await(HttpFront.start(system, "127.0.0.1", 0, List.of(proxy)));
        peers.listening("http://127.0.0.1:" + front.address().getPort());
    }

    static ProxyNode at(String bootstrapServers) {
        return new ProxyNode(bootstrapServers, settings -> settings);
    }

    HealthCheck health() {
        return proxy.health();
    }

    RestClient client() {
        return new RestClient(url());
    }

    String url() {
        return peers.ownUrl();
    }

    /** Has the other nodes look for it elsewhere. */
    void saysThatItListensAt(String elsewhere) {
        peers.listening(elsewhere);
    }

    /** The node is gone from one moment to the next: nobody is told, and nothing is committed. */
    void die() {
        system.terminate();
        await(system.getWhenTerminated());
    }

    @Override
    public void close() {
        await(front.stop());
        proxy.close();
        die();
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(Duration.ofSeconds(30).toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
