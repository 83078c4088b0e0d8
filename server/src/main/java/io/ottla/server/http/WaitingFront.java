package io.ottla.server.http;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Directives;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.security.HttpAccess;
import io.ottla.web.JsonError;
import io.ottla.web.RouteSource;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import io.ottla.web.health.HealthRoutes;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Answers health probes while a new node waits for its cluster, so that a supervisor does not kill it. */
public final class WaitingFront {
    private static final String REASON = "waiting for the other nodes of the cluster";

    /** A node that is admitted sooner does not pay for a second server. */
    private static final long AFTER_MS = 1_000;

    private WaitingFront() {}

    /** Waits for a stage. Meanwhile {@code /health/live} answers 200 and everything else 503. */
    public static <T> T during(
            CompletionStage<T> stage,
            ActorSystem<?> system,
            HostAndPort http,
            NodeSettings settings,
            PortSecurity security) {
        CompletionStage<?> end = system.getWhenTerminated();
        boolean prompt = Awaits.done(stage.handle((result, failure) -> true)
                .toCompletableFuture()
                .completeOnTimeout(false, AFTER_MS, TimeUnit.MILLISECONDS));
        if (prompt || http.port() == 0 || end.toCompletableFuture().isDone()) {
            return Awaits.doneUnlessEnded(stage, end);
        }
        List<RouteSource> routes = List.of(
                new HealthRoutes(List.of(new Waiting()), new Waiting()),
                () -> Directives.complete(
                        JsonError.response(StatusCodes.SERVICE_UNAVAILABLE, "The node is " + REASON)));
        HttpFronts fronts = new HttpFronts(
                system, routes, HttpAccess.forProbes(settings, security), new ClientLoads(System::nanoTime));
        // When a wait fails, the actor system ends and takes the server with it.
        Awaits.doneUnlessEnded(fronts.start(http), end);
        T result = Awaits.doneUnlessEnded(stage, end);
        Awaits.doneUnlessEnded(fronts.stop(), end);
        return result;
    }

    private record Waiting() implements HealthCheck {
        @Override
        public String name() {
            return "broker";
        }

        @Override
        public Health check() {
            return Health.notReady(REASON);
        }
    }
}
