package io.ottla.web.access;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import io.ottla.web.JsonError;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names by which browsers may call a port without authentication. A page can make its own site's name resolve to
 * the node (DNS rebinding); only the Host header shows that. Programs may use any name.
 *
 * @param names in lower case; IP addresses and loopback names are always allowed
 */
record HostNames(Set<String> names) {
    private static final Pattern IP_ADDRESS = Pattern.compile("\\[.*]|[0-9]+(\\.[0-9]+){3}");
    private static final String LOOPBACK = "localhost";

    static HostNames of(Collection<String> names) {
        return new HostNames(names.stream().map(HostNames::plain).collect(Collectors.toUnmodifiableSet()));
    }

    /** The refusal of a request that looks like a browser's and calls the node by a name that it has not got. */
    Optional<HttpResponse> refusal(HttpRequest request) {
        return Headers.find(request, "Host")
                .map(HostNames::withoutPort)
                .filter(host -> !isKnown(host) && looksLikeBrowser(request))
                .map(host -> JsonError.response(
                        StatusCodes.MISDIRECTED_REQUEST,
                        "This node does not go by the name " + host
                                + " for browsers: add it to ottla.http.hosts, or have the port ask for users"));
    }

    private boolean isKnown(String host) {
        return host.equals(LOOPBACK)
                || host.endsWith("." + LOOPBACK)
                || IP_ADDRESS.matcher(host).matches()
                || names.contains(host);
    }

    private static boolean looksLikeBrowser(HttpRequest request) {
        return request.getHeader("Origin").isPresent()
                || request.getHeader("Referer").isPresent()
                || (request.getHeader("Accept-Language").isPresent() && !isFetchOfNodeJs(request));
    }

    /** A page can set Accept-Language, but no Sec-Fetch header; a browser sends both of these or neither. */
    private static boolean isFetchOfNodeJs(HttpRequest request) {
        return Headers.find(request, "Accept-Language").filter("*"::equals).isPresent()
                && request.getHeader("Sec-Fetch-Mode").isPresent()
                && request.getHeader("Sec-Fetch-Site").isEmpty();
    }

    private static String withoutPort(String authority) {
        int colon = authority.lastIndexOf(':');
        return plain(colon > authority.lastIndexOf(']') ? authority.substring(0, colon) : authority);
    }

    /** Names are the same in capitals, and with the dot that ends a full one. */
    private static String plain(String name) {
        String lower = name.strip().toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
