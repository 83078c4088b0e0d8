package io.ottla.web;

import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The routes below one path, which are built at their first call and check rights themselves. Thread-safe. */
public final class LazyRoutes implements RouteSource {
    private final String prefix;
    private final Supplier<Route> builder;
    private @Nullable Route built;

    public LazyRoutes(String prefix, Supplier<Route> builder) {
        this.prefix = prefix;
        this.builder = builder;
    }

    @Override
    public boolean checksRights() {
        return true;
    }

    @Override
    public Route route() {
        return Directives.extractRequest(
                request -> request.getUri().path().startsWith(prefix) ? build() : Directives.reject());
    }

    private synchronized Route build() {
        if (built == null) {
            built = builder.get();
        }
        return built;
    }
}
