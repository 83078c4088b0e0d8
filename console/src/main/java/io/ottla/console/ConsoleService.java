package io.ottla.console;

import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import io.ottla.console.api.ConsoleApi;
import io.ottla.console.api.SignInEndpoints;
import io.ottla.parts.PartContext;
import io.ottla.web.ConsoleRequests;
import io.ottla.web.RouteSource;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Routes the console's requests, and creates what serves them at first use. */
final class ConsoleService implements RouteSource, HealthCheck, AutoCloseable {
    private final PartContext node;
    private @Nullable ConsoleApi api;
    private @Nullable SignInEndpoints signIn;

    ConsoleService(PartContext node) {
        this.node = node;
    }

    @Override
    public boolean checksRights() {
        return true;
    }

    @Override
    public Route route() {
        return Directives.extractRequest(request -> {
            if (ConsoleRequests.isStatic(request)) {
                return Directives.completeWithFuture(file(request));
            }
            if (ConsoleRequests.isSignIn(request)) {
                return signIn().route();
            }
            return request.getUri().path().startsWith(ConsoleApi.PREFIX) ? api().route() : Directives.reject();
        });
    }

    private CompletionStage<HttpResponse> file(HttpRequest request) {
        return CompletableFuture.supplyAsync(
                () -> StaticFiles.serve(request), node.system().dispatchers().lookup(DispatcherSelector.blocking()));
    }

    synchronized SignInEndpoints signIn() {
        if (signIn == null) {
            signIn = new SignInEndpoints(node);
        }
        return signIn;
    }

    synchronized ConsoleApi api() {
        if (api == null) {
            api = new ConsoleApi(node);
        }
        return api;
    }

    @Override
    public String name() {
        return "console";
    }

    @Override
    public Health check() {
        return Health.ready();
    }

    @Override
    public synchronized void close() {
        if (api != null) {
            api.close();
        }
        if (signIn != null) {
            signIn.close();
        }
    }
}
