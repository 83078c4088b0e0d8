package io.ottla.web;

import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.reject;
import static akka.http.javadsl.server.Directives.withRequestTimeoutResponse;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import akka.japi.function.Function;
import akka.stream.javadsl.Flow;
import io.ottla.limits.clients.ClientLoads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Every route of the node behind one function. Routes and what they need are loaded with the first request and not with
 * the node: a cold start pays for none of it.
 */
final class FrontHandler {

    private final ActorSystem<?> system;
    private final List<RouteSource> sources;
    private final HttpLimits limits;
    private final Gate gate;
    private final ConnectionWatch watch;
    private final Admission admission;
    private final ClientLoads loads;
    private volatile @Nullable Function<HttpRequest, CompletionStage<HttpResponse>> routes;

    FrontHandler(
            ActorSystem<?> system,
            List<RouteSource> sources,
            HttpLimits limits,
            Gate gate,
            ConnectionWatch watch,
            ClientLoads loads) {
        this.loads = loads;
        this.system = system;
        this.sources = List.copyOf(sources);
        this.limits = limits;
        this.gate = gate;
        this.watch = watch;
        this.admission = new Admission(limits, watch);
    }
    /** Serves one connection, one request at a time. */
    Flow<HttpRequest, HttpResponse, NotUsed> flow() {
        return Flow.fromGraph(new ExchangeStage(watch))
                .mapAsync(1, request -> answer(request).thenApply(response -> outgoing(request, response)));
    }

    private HttpResponse outgoing(HttpRequest request, HttpResponse response) {
        Exchange exchange = Exchange.of(request);
        exchange.count(loads, request, response);
        exchange.responding(response);
        return ResponseBody.watched(admission.closingIfCrowded(response), exchange);
    }

    private CompletionStage<HttpResponse> answer(HttpRequest request) throws Exception {
        if (request.entity().isStrict()) {
            return admitted(request);
        }
        RequestBody body = RequestBody.of(system, request, limits);
        return admitted(body.request()).thenApply(body::answeredWith);
    }

    private CompletionStage<HttpResponse> admitted(HttpRequest request) throws Exception {
        Gate.Passage passage = admission
                .refusal(request)
                .<Gate.Passage>map(Gate.Passage.Answered::new)
                .orElseGet(() -> gate.pass(request));
        return follow(passage).thenApply(answer -> gate.complete(request, answer));
    }

    private CompletionStage<HttpResponse> follow(Gate.Passage passage) {
        if (passage instanceof Gate.Passage.Pending pending) {
            return pending.decision().thenComposeAsync(this::follow, system.executionContext());
        }
        try {
            return passage instanceof Gate.Passage.Through through
                    ? routed(through.request())
                    : CompletableFuture.completedFuture(((Gate.Passage.Answered) passage).response());
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<HttpResponse> routed(HttpRequest request) throws Exception {
        Exchange.of(request).calledBy(Caller.of(request));
        if (!Gate.isPublic(request)) {
            Exchange.of(request).admitted(request.entity().isStrict());
        }
        Function<HttpRequest, CompletionStage<HttpResponse>> loaded = routes;
        return (loaded == null ? load() : loaded).apply(request);
    }

    private synchronized Function<HttpRequest, CompletionStage<HttpResponse>> load() {
        Function<HttpRequest, CompletionStage<HttpResponse>> loaded = routes;
        if (loaded == null) {
            Function<HttpRequest, CompletionStage<HttpResponse>> everything =
                    everything().function(system);
            loaded = request -> AkkaStages.inPlace(everything.apply(request));
            routes = loaded;
        }
        return loaded;
    }

    private Route everything() {
        Route[] parts = sources.stream().map(RouteSource::route).toArray(Route[]::new);
        return withRequestTimeoutResponse(FrontHandler::tooSlow, () -> concat(reject(), parts))
                .seal(Refusals.rejections(), Refusals.exceptions());
    }

    private static HttpResponse tooSlow(HttpRequest request) {
        return JsonError.response(StatusCodes.SERVICE_UNAVAILABLE, "No answer was ready in time");
    }
}
