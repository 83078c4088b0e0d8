package io.ottla.server.http;

import akka.http.javadsl.server.Route;
import io.ottla.web.RouteSource;
import org.jspecify.annotations.Nullable;

/** Shares a part's routes among several HTTP ports, so that they are loaded once. */
final class AskedOnce implements RouteSource {
    private final RouteSource source;
    private @Nullable Route route;

    AskedOnce(RouteSource source) {
        this.source = source;
    }

    @Override
    public synchronized Route route() {
        Route asked = route == null ? source.route() : route;
        route = asked;
        return asked;
    }
}
