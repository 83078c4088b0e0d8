package io.ottla.mirror;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.mirror.flow.FlowWorker;
import io.ottla.mirror.link.commands.LinkApi;
import io.ottla.parts.PartContext;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.OpenApi;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The HTTP routes of links and flows. The link API is loaded at its first call. Thread-safe. */
final class MirrorRoutes implements RouteSource, AutoCloseable {
    private static final String FLOWS = "/mirror/flows";

    private final PartContext node;
    private final Optional<FlowWorker> worker;
    private @Nullable LinkApi api;

    MirrorRoutes(PartContext node, Optional<FlowWorker> worker) {
        this.node = node;
        this.worker = worker;
    }

    @Override
    public Route route() {
        Pattern links = Pattern.compile("(/kafka)?/v3/clusters/[^/]+/links(/.*)?");
        Route flows = new Endpoints(node.system(), node.observer(), flowEndpoints()).route();
        return Directives.extractRequest(request -> {
            String path = request.getUri().path();
            return path.contains("/links") && links.matcher(path).matches() ? api().route() : flows;
        });
    }

    @Override
    public boolean checksRights() {
        return true;
    }

    ObjectNode description() {
        List<Endpoint> all = Stream.concat(api().endpoints().stream(), flowEndpoints().stream())
                .toList();
        return OpenApi.describe("Links and flows", all, "/io/ottla/mirror/schemas.json");
    }

    private List<Endpoint> flowEndpoints() {
        if (worker.isEmpty()) {
            HttpResponse none = HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, "[]");
            return List.of(Endpoint.get(FLOWS, "List flows", call -> CompletableFuture.completedFuture(none)));
        }
        FlowWorker running = worker.get();
        return Stream.of(FLOWS, "/mirror/status", "/mirror/metrics")
                .map(path -> Endpoint.get(path, "Report on flows", call -> running.get(path)))
                .toList();
    }

    private synchronized LinkApi api() {
        if (api == null) {
            api = new LinkApi(node);
        }
        return api;
    }

    @Override
    public synchronized void close() {
        if (api != null) {
            api.close();
        }
    }
}
