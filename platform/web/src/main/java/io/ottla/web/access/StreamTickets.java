package io.ottla.web.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import io.ottla.web.peer.NodeKey;
import java.security.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwe.ContentEncryptionAlgorithmIdentifiers;
import org.jose4j.jwe.JsonWebEncryption;
import org.jose4j.jwe.KeyManagementAlgorithmIdentifiers;
import org.jose4j.keys.AesKey;
import org.jose4j.lang.JoseException;

/**
 * Logins in a stream's URL, for browsers, whose {@code EventSource} and {@code WebSocket} send no header. A ticket is the caller's
 * header {@code Authorization}, encrypted (RFC 7516) under a key that comes from the cluster's secret and the stream's path and query.
 * The gate puts that header back, so a deleted user or an expired token ends the stream like any other.
 */
public final class StreamTickets {
    /** What a stream's path ends with to ask for its ticket. */
    public static final String SUFFIX = ":ticket";

    /** For how long a ticket opens its stream. */
    public static final Duration LIFE = Duration.ofMinutes(2);

    private static final String PARAMETER = "ticket";
    private static final String AUTHORIZATION = "Authorization";

    /** The holder of a ticket may choose these. */
    private static final Set<String> FREE = Set.of(PARAMETER, "last_event_id");

    private static final String DIRECT = KeyManagementAlgorithmIdentifiers.DIRECT;
    private static final String CIPHER = ContentEncryptionAlgorithmIdentifiers.AES_256_GCM;

    private StreamTickets() {}

    /** The ticket for a request to a stream's path with {@link #SUFFIX}. */
    public static String issue(NodeKey nodes, HttpRequest request, long nowMs) {
        JsonWebEncryption ticket = new JsonWebEncryption();
        ticket.setAlgorithmHeaderValue(DIRECT);
        ticket.setEncryptionMethodHeaderParameter(CIPHER);
        ticket.setKey(key(nodes, request.getUri()));
        ticket.setPayload((nowMs + LIFE.toMillis()) + " "
                + request.getHeader(AUTHORIZATION).map(HttpHeader::value).orElse(""));
        try {
            return ticket.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("this JDK cannot encrypt with " + CIPHER, e);
        }
    }

    static boolean isIn(HttpRequest request) {
        Uri uri = request.getUri();
        return request.method().equals(HttpMethods.GET)
                && uri.rawQueryString()
                        .filter(query -> query.startsWith(PARAMETER + "=") || query.contains("&" + PARAMETER + "="))
                        .isPresent()
                && uri.path().endsWith("/records");
    }

    /** The request with its ticket's login in place of the ticket; empty if the ticket has expired or is not for this stream. */
    static Optional<HttpRequest> redeem(NodeKey nodes, HttpRequest request, long nowMs) {
        Uri uri = request.getUri();
        JsonWebEncryption ticket = new JsonWebEncryption();
        ticket.setAlgorithmConstraints(only(DIRECT));
        ticket.setContentEncryptionAlgorithmConstraints(only(CIPHER));
        try {
            ticket.setKey(key(nodes, uri));
            ticket.setCompactSerialization(uri.query().get(PARAMETER).orElse(""));
            String[] content = ticket.getPayload().split(" ", 2);
            if (Long.parseLong(content[0]) < nowMs) {
                return Optional.empty();
            }
            HttpRequest bare = request.removeHeader(AUTHORIZATION)
                    .withUri(uri.query(Query.create(without(uri, Set.of(PARAMETER)))));
            return Optional.of(
                    content[1].isEmpty() ? bare : bare.addHeader(RawHeader.create(AUTHORIZATION, content[1])));
        } catch (JoseException | RuntimeException forged) {
            // The library answers some malformed texts with unchecked exceptions.
            return Optional.empty();
        }
    }

    private static AlgorithmConstraints only(String algorithm) {
        return new AlgorithmConstraints(AlgorithmConstraints.ConstraintType.PERMIT, algorithm);
    }

    private static Key key(NodeKey nodes, Uri uri) {
        List<byte[]> parts = new ArrayList<>();
        String path = uri.path();
        parts.add((path.endsWith(SUFFIX) ? path.substring(0, path.length() - SUFFIX.length()) : path).getBytes(UTF_8));
        without(uri, FREE).stream()
                .sorted(Comparator.comparing(Pair::first))
                .forEach(one -> parts.addAll(
                        List.of(one.first().getBytes(UTF_8), one.second().getBytes(UTF_8))));
        return new AesKey(nodes.seal("stream ticket", parts.toArray(byte[][]::new)));
    }

    private static List<Pair<String, String>> without(Uri uri, Set<String> names) {
        return uri.query().toList().stream()
                .filter(one -> !one.first().isEmpty() && !names.contains(one.first()))
                .toList();
    }
}
