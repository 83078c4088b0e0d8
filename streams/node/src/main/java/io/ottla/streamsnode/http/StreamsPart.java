package io.ottla.streamsnode.http;

import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.parts.Trouble;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.ApiDescriptions;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.OpenApi;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/** Serves {@code /streams}. It has no topics, and creates its routes and its one admin client when they are first needed. */
public final class StreamsPart implements Part, HealthCheck {
    private static final String NAME = "streams";
    private static final String TIMEOUT = "timeout.ms";
    private static final SettingGroup SETTINGS = new SettingGroup(
            "Streams applications",
            "ottla.streams.",
            new ConfigDef()
                    .define(
                            TIMEOUT,
                            ConfigDef.Type.INT,
                            5000,
                            ConfigDef.Range.atLeast(1),
                            ConfigDef.Importance.LOW,
                            "How long a node waits for an application's process before it answers without it."));

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String role() {
        return NAME;
    }

    @Override
    public SettingGroup settings() {
        return SETTINGS;
    }

    /** Always ready: a failing application must not take the broker out of service. */
    @Override
    public Health check() {
        return Health.ready();
    }

    @Override
    public Running start(PartContext node) {
        LazyRoutes routes = new LazyRoutes(node);
        node.shared(ApiDescriptions.class, ApiDescriptions::new).add(routes::description);
        NodeTroubles.of(node).addRemote("stream applications", routes::troubles);
        return new Running(routes, this, () -> {});
    }

    private static final class LazyRoutes implements RouteSource {
        private final PartContext node;
        private @Nullable Route built;
        private @Nullable Processes local;

        LazyRoutes(PartContext node) {
            this.node = node;
        }

        @Override
        public boolean checksRights() {
            return true;
        }

        @Override
        public Route route() {
            return Directives.pathPrefix(NAME, this::build);
        }

        ObjectNode description() {
            return OpenApi.describe("Streams", routes().endpoints(), "/io/ottla/streamsnode/schemas.json");
        }

        synchronized CompletionStage<List<Trouble>> troubles() {
            if (local == null) {
                // A late process must be named before all troubles of this source are given up.
                local = new Processes(node, NodeTroubles.TIMEOUT_MS * 2 / 3);
            }
            return local.askLocal(new InternalRequest(Wire.STATUS, Map.of(), "Node:streams"))
                    .thenApply(answers -> new Applications(answers).troubles());
        }

        private StreamsRoutes routes() {
            int timeoutMs = node.settings(SETTINGS).getInt(TIMEOUT);
            return new StreamsRoutes(
                    new Processes(node, timeoutMs), new GroupMembers(node, Duration.ofMillis(timeoutMs)));
        }

        private synchronized Route build() {
            if (built == null) {
                StreamsRoutes routes = routes();
                List<Endpoint> endpoints = new ArrayList<>(routes.endpoints());
                endpoints.addAll(routes.processes().endpoints());
                built = new Endpoints(node.system(), node.observer(), endpoints).route();
            }
            return built;
        }
    }
}
