package io.ottla.web.health;

import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.get;
import static akka.http.javadsl.server.Directives.handleSync;
import static akka.http.javadsl.server.Directives.path;
import static akka.http.javadsl.server.Directives.pathPrefix;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.CacheControl;
import akka.http.javadsl.model.headers.CacheDirectives;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.core.JsonGenerator;
import io.ottla.web.JsonBody;
import io.ottla.web.RouteSource;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code GET /health/live}: 200 as long as the process can answer at all; a supervisor that gets no answer restarts it.
 *
 * <p>{@code GET /health/ready}: 200 when every part serves, else 503; a load balancer sends no clients meanwhile. The body
 * names each part either way:
 *
 * <pre>{@code {"status":"DOWN","checks":[{"name":"kafka","status":"UP"},
 *                           {"name":"controller","status":"DOWN","reason":"no leader is known"}]}}</pre>
 *
 * <p>A part that serves but needs an operator stays {@code UP} and adds {@code warning}, and perhaps {@code details}.
 *
 * <p>{@code GET /health/stoppable}: 200 when the cluster can do without this node, else 503; the body has the same form.
 */
public final class HealthRoutes implements RouteSource {
    private static final Logger LOG = LoggerFactory.getLogger(HealthRoutes.class);

    private final List<HealthCheck> checks;
    private final HealthCheck stoppable;

    /** Readiness is decided by these parts, listed in this order; {@code stoppable} decides whether the node may stop. */
    public HealthRoutes(List<HealthCheck> checks, HealthCheck stoppable) {
        this.stoppable = stoppable;
        this.checks = List.copyOf(checks);
    }

    @Override
    public Route route() {
        return pathPrefix(
                "health",
                () -> concat(
                        path("live", () -> get(() -> handleSync(request -> answer(Map.of())))),
                        path("ready", () -> get(() -> handleSync(request -> answer(examine(checks))))),
                        path(
                                "stoppable",
                                () -> get(() -> handleSync(request -> answer(examine(List.of(stoppable))))))));
    }

    private static Map<String, Health> examine(List<HealthCheck> checks) {
        Map<String, Health> found = new LinkedHashMap<>();
        for (HealthCheck check : checks) {
            Health health = examine(check);
            if (check.listedWhenReady() || !(health instanceof Health.Ready)) {
                found.put(check.name(), health);
            }
        }
        return found;
    }

    private static Health examine(HealthCheck check) {
        try {
            return check.check();
        } catch (RuntimeException e) {
            LOG.atWarn().setCause(e).addKeyValue("check", check.name()).log("A health check failed");
            return Health.notReady("the check itself failed, see the log");
        }
    }

    private static HttpResponse answer(Map<String, Health> found) {
        boolean up = found.values().stream().noneMatch(Health.NotReady.class::isInstance);
        return HttpResponse.create()
                .withStatus(up ? StatusCodes.OK : StatusCodes.SERVICE_UNAVAILABLE)
                .addHeader(CacheControl.create(CacheDirectives.NO_STORE))
                .withEntity(JsonBody.object(json -> {
                    json.writeStringField("status", word(up));
                    json.writeArrayFieldStart("checks");
                    for (Map.Entry<String, Health> part : found.entrySet()) {
                        write(json, part.getKey(), part.getValue());
                    }
                    json.writeEndArray();
                }));
    }

    private static void write(JsonGenerator json, String name, Health health) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", name);
        json.writeStringField("status", word(!(health instanceof Health.NotReady)));
        if (health instanceof Health.NotReady notReady) {
            json.writeStringField("reason", notReady.reason());
        } else if (health instanceof Health.Warning warning) {
            json.writeStringField("warning", warning.text());
            writeDetails(json, warning.details());
        }
        json.writeEndObject();
    }

    private static void writeDetails(JsonGenerator json, List<NodeWarnings.Entry> details) throws IOException {
        if (details.isEmpty()) {
            return;
        }
        json.writeArrayFieldStart("details");
        for (NodeWarnings.Entry detail : details) {
            json.writeStartObject();
            json.writeStringField("kind", detail.kind());
            json.writeStringField("subject", detail.subject());
            json.writeStringField("reason", detail.reason());
            json.writeStringField(
                    "since", Instant.ofEpochMilli(detail.sinceMs()).toString());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static String word(boolean up) {
        return up ? "UP" : "DOWN";
    }
}
