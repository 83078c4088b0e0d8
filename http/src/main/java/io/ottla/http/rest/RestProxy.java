package io.ottla.http.rest;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.kafka.ClusterReach;
import io.ottla.http.rest.kafka.KafkaClients;
import io.ottla.http.rest.kafka.RecordSender;
import io.ottla.http.rest.kafka.TopicDirectory;
import io.ottla.http.rest.member.MemberService;
import io.ottla.http.rest.queue.Acknowledgements;
import io.ottla.http.rest.queue.QueueStreams;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.search.NewestRecords;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.http.rest.stream.BoundsLookups;
import io.ottla.http.rest.stream.RecordStreams;
import io.ottla.http.rest.stream.feed.ReaderPool;
import io.ottla.http.rest.v2.V2Endpoints;
import io.ottla.http.rest.v3.ProduceThrottle;
import io.ottla.http.rest.v3.V3Endpoints;
import io.ottla.parts.ContractPreview;
import io.ottla.web.Json;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.ApiDescriptions;
import io.ottla.web.endpoint.CallObserver;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.OpenApi;
import io.ottla.web.endpoint.Right;
import io.ottla.web.endpoint.Rights;
import io.ottla.web.health.HealthCheck;
import io.ottla.web.health.TriedHealth;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The REST proxy as a part of the HTTP server. It creates its routes and clients at first use. Closing it closes those
 * clients.
 */
public final class RestProxy implements RouteSource, AutoCloseable {
    private final ActorSystem<?> system;
    private final Supplier<RestSettings> settings;
    private final CallObserver observer;
    private final SchemaFormats schemas;
    private volatile ApiDescriptions otherParts = new ApiDescriptions();
    private volatile ContractPreview.Judge contracts = (principal, client, record) -> Optional.empty();
    private @Nullable KafkaClients clients;
    private @Nullable MemberService members;
    private @Nullable Queues queues;
    private @Nullable ReaderPool readers;
    private @Nullable NewestRecords newest;
    private @Nullable CallerEndpoints callers;

    /**
     * A proxy for one cluster.
     *
     * @param system runs its streams
     * @param settings asked at first use
     * @param observer told of every call
     */
    public RestProxy(
            ActorSystem<?> system, Supplier<RestSettings> settings, CallObserver observer, SchemaFormats schemas) {
        this.system = system;
        this.settings = settings;
        this.observer = observer;
        this.schemas = schemas;
    }

    /** Adds the endpoints of other parts to {@code /openapi.json}. */
    void describeAlso(ApiDescriptions descriptions) {
        otherParts = descriptions;
    }

    /** Checks records against their topics' contracts before it sends them. */
    void preview(ContractPreview preview) {
        contracts = preview::refusal;
    }

    @Override
    public boolean checksRights() {
        return true;
    }

    @Override
    public Route route() {
        List<Endpoint> described = endpoints();
        List<Endpoint> all = new ArrayList<>(described);
        all.add(members().peerEndpoint().needs(Right.NONE));
        all.add(Endpoint.get(
                        "/openapi.json",
                        "The description of the REST proxy as OpenAPI 3.1",
                        call -> CompletableFuture.completedFuture(
                                Json.response(200, otherParts.addTo(description(described)))))
                .needs(Right.NONE));
        return new Endpoints(system, observer, all).route();
    }

    static ObjectNode description(List<Endpoint> endpoints) {
        return OpenApi.describe("Ottla REST Proxy", endpoints, "/io/ottla/http/rest/schemas.json");
    }

    /** All endpoints, with everything that they need. */
    synchronized List<Endpoint> endpoints() {
        KafkaClients kafka = new KafkaClients(settings.get(), system);
        clients = kafka;
        RecordSender sender = new RecordSender(kafka, new TopicDirectory(kafka, Clock.systemUTC()), contracts, system);
        ReaderPool pool = new ReaderPool(kafka.settings());
        readers = pool;
        BoundsLookups lookups = new BoundsLookups(kafka);
        RecordStreams topics = new RecordStreams(lookups, pool);
        NewestRecords searches = new NewestRecords(kafka.settings(), lookups, system);
        newest = searches;
        MemberService service = members();
        Queues leasing = queues();
        Acknowledgements acknowledgements = new Acknowledgements(leasing, kafka.settings(), system);
        QueueStreams streams = new QueueStreams(leasing, kafka.settings(), system);
        ProduceThrottle throttle = new ProduceThrottle(kafka.settings().produceLimits(), System::nanoTime);
        // A table is made for each user and address, and again at any time. Whatever outlasts a call must be made
        // above.
        BiFunction<KafkaClients, Rights, List<Endpoint>> table = (acting, rights) -> {
            RecordSender sending = new RecordSender(sender, acting, rights.principal());
            SchemaFormats formats = schemas.limitedTo(rights);
            List<Endpoint> all = new ArrayList<>(V3Endpoints.of(
                    acting, sending, throttle, topics, searches, service, leasing, acknowledgements, streams, formats));
            all.addAll(V2Endpoints.of(acting, sending, service, formats));
            return all;
        };
        callers = new CallerEndpoints(system, kafka, table);
        return callers.all();
    }

    /** The group members. Those of an earlier run exist before the first request. */
    synchronized MemberService members() {
        if (members == null) {
            members = new MemberService(settings.get(), queues(), system);
        }
        return members;
    }

    private synchronized Queues queues() {
        if (queues == null) {
            queues = new Queues(settings.get());
        }
        return queues;
    }

    /** Whether it can serve: it is not ready while its cluster does not answer. */
    public HealthCheck health() {
        return new TriedHealth(
                "rest",
                () -> reach().flatMap(ClusterReach::trouble),
                () -> reach().<CompletionStage<?>>map(ClusterReach::tryAgain)
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private synchronized Optional<ClusterReach> reach() {
        return Optional.ofNullable(clients).map(KafkaClients::reach);
    }

    @Override
    public synchronized void close() {
        if (callers != null) {
            callers.close();
        }
        if (readers != null) {
            readers.close();
        }
        if (newest != null) {
            newest.close();
        }
        if (queues != null) {
            queues.close();
        }
        if (members != null) {
            members.close();
        }
        if (clients != null) {
            clients.close();
        }
    }
}
