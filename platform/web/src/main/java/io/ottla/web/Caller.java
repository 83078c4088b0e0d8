package io.ottla.web;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import io.ottla.keys.Identity;
import java.net.InetAddress;
import java.util.function.Predicate;

/**
 * The caller of a request, as the text of an {@link Identity}: the Kafka principal ({@code User:alice}), with the groups of its
 * token if it has any. Handlers can read it from the request.
 */
public final class Caller {
    /** Nobody has said who it is. */
    public static final String ANONYMOUS = "User:ANONYMOUS";

    private static final AttributeKey<String> PRINCIPAL = AttributeKey.create("ottla-principal", String.class);

    private static final String LOCAL_ORIGIN = "https?://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?";

    private Caller() {}

    /** The caller of a request. */
    public static String of(HttpRequest request) {
        return request.getAttribute(PRINCIPAL).orElse(ANONYMOUS);
    }

    /** A caller without its groups, such as {@code User:alice}: for messages, and for a user's share of something. */
    public static String principal(String caller) {
        return Identity.principalOf(caller);
    }

    /**
     * Whether the caller is authenticated or has a trusted address, such as a loopback address. The address of a browser
     * does not count when it acts for a page of another site.
     */
    public static boolean isTrusted(HttpRequest request, Predicate<InetAddress> trustedAddress) {
        if (!of(request).equals(ANONYMOUS)) {
            return true;
        }
        return request.getHeader("Origin").stream()
                        .allMatch(origin -> origin.value().matches(LOCAL_ORIGIN))
                && request.getAttribute(AttributeKeys.remoteAddress)
                        .flatMap(RemoteAddress::getAddress)
                        .filter(trustedAddress)
                        .isPresent();
    }

    /** The request with the user who makes it. */
    public static HttpRequest named(HttpRequest request, Identity user) {
        return withPrincipal(request, user.text());
    }

    /** The request with the principal who makes it, as {@link #of} told it to another node. */
    public static HttpRequest withPrincipal(HttpRequest request, String principal) {
        return request.addAttribute(PRINCIPAL, principal);
    }
}
