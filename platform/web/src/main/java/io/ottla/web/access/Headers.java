package io.ottla.web.access;

import akka.http.javadsl.model.HttpRequest;
import java.util.Optional;

/** Reads headers. */
final class Headers {
    private Headers() {}

    /** The value of a header by its name, whatever its case. */
    static Optional<String> find(HttpRequest request, String name) {
        return request.getHeader(name).map(header -> header.value().strip());
    }
}
