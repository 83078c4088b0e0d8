package io.ottla.web.access;

import static io.ottla.web.access.Headers.find;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import io.ottla.web.JsonError;
import java.net.URI;
import java.util.Optional;
import java.util.Set;

/**
 * The origins from which browsers may call; none by default. Browsers block cross-origin reads, but not WebSockets,
 * form-like requests or bodies without a content type. This class rejects those from other origins.
 *
 * @param origins such as {@code https://console.example.com}; {@code *} for all
 */
record Cors(Set<String> origins) {
    private static final String ALLOWED_METHODS = "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS";
    private static final String EXPOSED = "Location, Content-Type, WWW-Authenticate, Ottla-Stream-Id";
    private static final String SECONDS = "600";
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

    /** The answer to a browser that asks first, and the refusal of a WebSocket or a change from elsewhere. */
    Optional<HttpResponse> answer(HttpRequest request) {
        Optional<String> origin = find(request, "Origin");
        if (origin.isEmpty()) {
            return Optional.empty();
        }
        if (allows(origin.get())) {
            return isPreflight(request) ? Optional.of(allowance(request)) : Optional.empty();
        }
        return isMoreThanReading(request) && !isOwn(request, origin.get())
                ? Optional.of(JsonError.response(
                        StatusCodes.FORBIDDEN,
                        "Pages of " + origin.get()
                                + " may neither change anything nor open WebSockets here: ottla.http.cors.origins names"
                                + " the sites that may"))
                : Optional.empty();
    }

    /** Whether the request comes from a page of a site that is named. */
    boolean allows(HttpRequest request) {
        return find(request, "Origin").filter(this::allows).isPresent();
    }

    private static boolean isMoreThanReading(HttpRequest request) {
        return !READING.contains(request.method().value())
                || request.getAttribute(AttributeKeys.webSocketUpgrade).isPresent();
    }

    /** The answer with leave for the page to read it. */
    HttpResponse complete(HttpRequest request, HttpResponse response) {
        if (origins.isEmpty()) {
            return response;
        }
        HttpResponse varying = response.addHeader(RawHeader.create("Vary", "Origin"));
        return find(request, "Origin")
                .filter(this::allows)
                .map(origin -> readableBy(origin, varying))
                .orElse(varying);
    }

    /** Only a site that is named may use the cookies, passwords and certificates that the browser keeps. */
    private HttpResponse readableBy(String origin, HttpResponse response) {
        HttpResponse readable = response.addHeader(RawHeader.create("Access-Control-Allow-Origin", origin))
                .addHeader(RawHeader.create("Access-Control-Expose-Headers", EXPOSED));
        return origins.contains(origin)
                ? readable.addHeader(RawHeader.create("Access-Control-Allow-Credentials", "true"))
                : readable;
    }

    private boolean allows(String origin) {
        return origins.contains("*") || origins.contains(origin);
    }

    private static boolean isPreflight(HttpRequest request) {
        return request.method().equals(HttpMethods.OPTIONS)
                && find(request, "Access-Control-Request-Method").isPresent();
    }

    private static HttpResponse allowance(HttpRequest request) {
        return HttpResponse.create()
                .withStatus(StatusCodes.NO_CONTENT)
                .addHeader(RawHeader.create("Access-Control-Allow-Methods", ALLOWED_METHODS))
                .addHeader(RawHeader.create(
                        "Access-Control-Allow-Headers",
                        find(request, "Access-Control-Request-Headers").orElse("Content-Type, Accept, Authorization")))
                .addHeader(RawHeader.create("Access-Control-Max-Age", SECONDS));
    }

    /** Whether a page of a site that is not allowed sent the request. Images and scripts are loaded without an Origin. */
    boolean isCrossSite(HttpRequest request) {
        return find(request, "Origin")
                .map(origin -> !allows(origin) && !isOwn(request, origin))
                .orElseGet(() -> find(request, "Sec-Fetch-Site")
                        .map(site -> site.equals("cross-site") || site.equals("same-site"))
                        .orElseGet(() -> find(request, "Referer")
                                .map(page -> page.replaceFirst("^([^/]*//[^/?#]*).*", "$1"))
                                .filter(origin -> !allows(origin) && !isOwn(request, origin))
                                .isPresent()));
    }

    private static boolean isOwn(HttpRequest request, String origin) {
        // A reverse proxy may have rewritten Host.
        if (find(request, "Sec-Fetch-Site").filter("same-origin"::equals).isPresent()) {
            return true;
        }
        try {
            String authority = URI.create(origin).getAuthority();
            return authority != null
                    && find(request, "Host").filter(authority::equalsIgnoreCase).isPresent();
        } catch (IllegalArgumentException notAnOrigin) {
            return false;
        }
    }
}
