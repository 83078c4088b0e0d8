package io.ottla.server.http;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.listeners.PortClaims;
import io.ottla.server.stats.NodeStats;
import io.ottla.web.FrontAccess;
import io.ottla.web.HttpFront;
import io.ottla.web.HttpLimits;
import io.ottla.web.HttpMemory;
import io.ottla.web.RouteSource;
import io.ottla.web.health.HealthCheck;
import io.ottla.web.health.HealthRoutes;
import io.ottla.web.metrics.MetricsRoutes;
import io.ottla.web.metrics.NodeMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The node's HTTP servers: one for each address, all with the same routes. Thread-safe. */
public final class HttpFronts {
    private final ActorSystem<?> system;
    private final List<RouteSource> sources;
    private final FrontAccess access;
    private final ClientLoads loads;
    private final HttpMemory memory = new HttpMemory();
    private final List<CompletionStage<HttpFront>> started = new ArrayList<>();

    /** Fronts that serve these to those who have access. */
    public HttpFronts(ActorSystem<?> system, List<RouteSource> sources, FrontAccess access, ClientLoads loads) {
        this.loads = loads;
        this.system = system;
        this.access = access;
        this.sources = sources.stream().<RouteSource>map(AskedOnce::new).toList();
    }

    /**
     * Looks whether the address can be had, before anything is started: the server itself listens only once the broker runs,
     * and would fail in many lines.
     *
     * @throws StartFailure if it is in use or not this machine's
     */
    public static void requireFree(HostAndPort address) {
        PortClaims.requireFree("the HTTP port (--http)", address);
    }

    /**
     * Everything that a node answers.
     *
     * @param checks what must be ready
     * @param stoppable whether the node may stop
     * @param parts what is served beside health and metrics
     * @param partMetrics asked at the first scrape
     */
    public static List<RouteSource> sources(
            ActorSystem<?> system,
            NodeStats stats,
            List<HealthCheck> checks,
            HealthCheck stoppable,
            List<RouteSource> parts,
            Supplier<MultiCollector[]> partMetrics) {

        List<RouteSource> sources = new ArrayList<>();
        sources.add(new HealthRoutes(checks, stoppable));
        sources.add(new MetricsRoutes(
                () -> NodeMetrics.registry(stats, stats.limits(), partMetrics.get()),
                system.dispatchers().lookup(DispatcherSelector.blocking())));
        sources.addAll(parts);
        return sources;
    }

    /** Starts one; it fails when the address is in use. */
    public synchronized CompletionStage<HttpFront> start(HostAndPort address) {
        CompletionStage<HttpFront> front = HttpFront.start(
                system, address.host(), address.port(), sources, HttpLimits.defaults(), access, memory, loads);
        started.add(front);
        return front;
    }

    /** The counter of request heads that the servers have refused. */
    public MultiCollector metric() {
        return () -> MetricSnapshots.of(CounterSnapshot.builder()
                .name("ottla_http_refused_heads")
                .help("HTTP requests refused for the size or the framing of their head or trailers")
                .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                        .value((double) memory.refusedHeads())
                        .build())
                .build());
    }

    public HttpMemory memory() {
        return memory;
    }

    /** Stops them all; one that never started is stopped already. */
    public synchronized CompletionStage<Void> stop() {
        return CompletableFuture.allOf(started.stream()
                .map(starting -> stopped(starting).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    private static CompletionStage<Done> stopped(CompletionStage<HttpFront> starting) {
        return starting.handle((front, failure) ->
                        failure == null ? front.stop() : CompletableFuture.<Done>completedFuture(Done.getInstance()))
                .thenCompose(done -> done);
    }
}
