package io.ottla.web;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import java.util.Optional;
import java.util.Set;

/** Refuses requests that exceed a limit which Akka's parser and listener cannot express. */
record Admission(HttpLimits limits, ConnectionWatch watch) {
    /** A client resumes a stream with an offset for each partition, in {@code Last-Event-ID} or in the query. */
    static final int MAX_POSITION_CHARS = 192 << 10;

    private static final int MAX_PATH_CHARS = 2 << 10;
    private static final int MAX_HEADER_CHARS = 8 << 10;

    /** A stream's position, and the caller of a forwarded call with all groups. */
    private static final Set<String> LONG_HEADERS = Set.of("last-event-id", "ottla-passed-on");

    Optional<HttpResponse> refusal(HttpRequest request) {
        Optional<HeadRefusal> refused = HeadRefusal.of(request);
        if (refused.isPresent()) {
            return Optional.of(closing(refused.get().response()));
        }
        String path = request.getUri().path();
        if (path.length() > MAX_PATH_CHARS) {
            return Optional.of(closing(JsonError.response(
                    StatusCodes.URI_TOO_LONG, "The path is longer than " + MAX_PATH_CHARS + " characters")));
        }
        for (HttpHeader header : request.getHeaders()) {
            if (header instanceof RawHeader
                    && header.value().length() > MAX_HEADER_CHARS
                    && !LONG_HEADERS.contains(header.lowercaseName())) {
                return Optional.of(closing(JsonError.response(
                        StatusCodes.REQUEST_HEADER_FIELDS_TOO_LARGE,
                        "Header " + header.name() + " is longer than " + MAX_HEADER_CHARS + " characters")));
            }
        }
        boolean isProbe = path.startsWith("/health/") || path.equals("/metrics");
        return !isProbe && watch.hasMoreThan(limits.servedConnections())
                ? Optional.of(JsonError.response(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "This node has too many HTTP connections; retry, or use another node"))
                : Optional.empty();
    }

    /** Ends keep-alive while the reserved connections are in use or the heap is short, so that no idle one must be closed. */
    HttpResponse closingIfCrowded(HttpResponse response) {
        return watch.endsKeepAlive() && !response.status().equals(StatusCodes.SWITCHING_PROTOCOLS)
                ? closing(response)
                : response;
    }

    private static HttpResponse closing(HttpResponse response) {
        return response.addHeader(HttpHeader.parse("Connection", "close"));
    }
}
