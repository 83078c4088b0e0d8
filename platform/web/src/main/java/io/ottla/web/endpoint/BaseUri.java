package io.ottla.web.endpoint;

import akka.http.javadsl.model.HttpRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The address of this server as the client sees it. A reverse proxy reports it in {@code Forwarded} (RFC 7239) or in
 * {@code X-Forwarded-*}. These headers only shape the links in the response; no access decision uses them.
 */
final class BaseUri {
    private static final Pattern SCHEME = Pattern.compile("https?", Pattern.CASE_INSENSITIVE);
    private static final Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?");
    private static final Pattern PORT = Pattern.compile("\\d{1,5}");
    private static final Pattern PREFIX = Pattern.compile("/[\\w./~-]*");

    private BaseUri() {}

    static String of(HttpRequest request) {
        String uri = request.getUri().toString();
        int start = uri.indexOf("://") + 3;
        int end = uri.indexOf('/', start);
        String scheme = forwarded(request, "proto", SCHEME)
                .orElse(request.getUri().getScheme())
                .toLowerCase(Locale.ROOT);
        String called = uri.substring(start, end < 0 ? uri.length() : end);
        // Akka drops the port of X-Forwarded-Host. Host still has it if the proxy passed that header on.
        String host = forwarded(request, "host", HOST)
                .filter(name -> request.getHeader("Forwarded").isPresent()
                        || request.getHeader("X-Forwarded-Port").isPresent()
                        || !called.startsWith(name + ":"))
                .orElse(called);
        String port = forwarded(request, "port", PORT)
                .filter(number -> host.lastIndexOf(':') <= host.lastIndexOf(']'))
                .filter(number -> !number.equals(scheme.equals("https") ? "443" : "80"))
                .map(number -> ":" + number)
                .orElse("");
        String prefix = forwarded(request, "prefix", PREFIX)
                .map(path -> path.replaceFirst("/$", ""))
                .orElse("");
        return scheme + "://" + host + port + prefix;
    }

    private static Optional<String> forwarded(HttpRequest request, String name, Pattern valid) {
        return first(request, "Forwarded")
                .flatMap(element -> Stream.of(element.split(";"))
                        .map(String::strip)
                        .filter(pair -> pair.toLowerCase(Locale.ROOT).startsWith(name + "="))
                        .findFirst())
                .map(pair -> pair.substring(name.length() + 1).replace("\"", ""))
                .or(() -> first(request, "X-Forwarded-" + name))
                .filter(valid.asMatchPredicate());
    }

    /** The first entry comes from the proxy nearest to the client. */
    private static Optional<String> first(HttpRequest request, String header) {
        return request.getHeader(header)
                .map(found -> found.value().split(",", 2)[0].strip());
    }
}
