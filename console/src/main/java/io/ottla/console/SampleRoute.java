package io.ottla.console;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.console.monitor.ClientSample;
import io.ottla.console.monitor.ConsoleJson;
import io.ottla.console.monitor.NodeSample;
import io.ottla.console.monitor.PeerSamples;
import io.ottla.parts.PartContext;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.HttpError;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves this node's sample to the other nodes. It creates its endpoint at the first call. Thread-safe. */
final class SampleRoute implements RouteSource, AutoCloseable {
    private static final int THREADS = 2;
    private static final int QUEUED_CALLS = 64;

    private final PartContext node;
    private @Nullable CallPool pool;
    private @Nullable Route built;

    SampleRoute(PartContext node) {
        this.node = node;
    }

    @Override
    public boolean checksRights() {
        return true;
    }

    @Override
    public Route route() {
        return Directives.extractRequest(request -> List.of(PeerSamples.PATH, PeerSamples.CLIENTS_PATH)
                        .contains(request.getUri().path())
                ? build()
                : Directives.reject());
    }

    private synchronized Route build() {
        if (built == null) {
            pool = new CallPool("ottla-sample", THREADS, QUEUED_CALLS, "This node is asked for too many samples");
            List<Endpoint> endpoints = List.of(
                    endpoint(
                            pool,
                            PeerSamples.PATH,
                            "Sample this node",
                            "history",
                            history -> NodeSample.of(node, history.isPresent())),
                    endpoint(
                            pool,
                            PeerSamples.CLIENTS_PATH,
                            "List this node's clients",
                            ClientSample.PARAMETER,
                            id -> ClientSample.of(node.facts().clients(), id.orElse(""))));
            built = new Endpoints(node.system(), node.observer(), endpoints).route();
        }
        return built;
    }

    private static Endpoint endpoint(
            CallPool pool, String path, String summary, String parameter, Function<Optional<String>, Object> sample) {
        return Endpoint.get(
                        path, summary, Endpoint.blocking(pool, call -> respond(sample.apply(call.query(parameter)))))
                .asking(parameter)
                .needs(call -> {
                    if (!call.caller().equals(PeerSamples.PRINCIPAL)) {
                        throw HttpError.of(403, "Only nodes of the cluster may call this; use /console/api/overview");
                    }
                });
    }

    private static HttpResponse respond(Object sample) {
        try {
            return HttpResponse.create()
                    .withEntity(ContentTypes.APPLICATION_JSON, ConsoleJson.MAPPER.writeValueAsBytes(sample));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        if (pool != null) {
            pool.close();
        }
    }
}
