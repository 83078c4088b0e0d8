package io.ottla.web.metrics;

import static akka.http.javadsl.server.Directives.get;
import static akka.http.javadsl.server.Directives.handle;
import static akka.http.javadsl.server.Directives.path;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import akka.util.ByteString;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /metrics}: every metric of the node, as Prometheus text 0.0.4 or as OpenMetrics by the Accept header. The
 * registry is made by the first scrape, so that the node's start does not pay for it.
 */
public final class MetricsRoutes implements RouteSource {
    private final Supplier<PrometheusRegistry> create;
    private final Executor executor;
    private @Nullable PrometheusRegistry registry;

    /**
     * Scrapes the registry that {@code create} makes.
     *
     * @param create called by the first scrape, and again by the next one should it fail
     * @param executor runs the scrapes, which take milliseconds where there are thousands of series: not the dispatcher
     *     that serves requests
     */
    public MetricsRoutes(Supplier<PrometheusRegistry> create, Executor executor) {
        this.create = create;
        this.executor = executor;
    }

    @Override
    public Route route() {
        return path(
                "metrics",
                () -> get(() -> handle(request -> {
                    try {
                        Rights.of(request).require(AclOperation.DESCRIBE, AclResource.CLUSTER);
                    } catch (HttpError denied) {
                        return CompletableFuture.completedFuture(denied.response());
                    }
                    ScrapeFormat format = ScrapeFormat.acceptedBy(request);
                    return CompletableFuture.supplyAsync(() -> scrape(format), executor);
                })));
    }

    private HttpResponse scrape(ScrapeFormat format) {
        byte[] text = format.write(registry().scrape());
        return HttpResponse.create()
                .withEntity(HttpEntities.create(format.contentType(), ByteString.fromArrayUnsafe(text)));
    }

    private synchronized PrometheusRegistry registry() {
        PrometheusRegistry made = registry;
        if (made == null) {
            made = create.get();
            registry = made;
        }
        return made;
    }
}
