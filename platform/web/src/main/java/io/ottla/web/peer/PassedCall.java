package io.ottla.web.peer;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.RawHeader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The header of a call forwarded between nodes. It carries the principal that the first node authenticated. Its
 * signature covers the method and path and is valid for one minute. The caller's credentials are not forwarded.
 *
 * <pre>
 * Ottla-Passed-On: base64url(milliseconds ' ' principal) '.' base64url(seal)
 * </pre>
 */
public final class PassedCall {
    private static final String HEADER = "Ottla-Passed-On";
    private static final String PURPOSE = "call";
    private static final long VALID_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private PassedCall() {}

    /** Whether another node claims to have passed the call on: then it must not be passed on again. */
    public static boolean isOne(HttpRequest request) {
        return request.getHeader(HEADER).isPresent();
    }

    /**
     * The header for a call.
     *
     * @param target where the call goes
     * @param principal who the caller is, for instance {@code User:alice}
     * @param nowMillis the time since 1970
     */
    public static HttpHeader header(NodeKey key, HttpMethod method, Uri target, String principal, long nowMillis) {
        byte[] claim = (nowMillis + " " + principal).getBytes(StandardCharsets.UTF_8);
        Base64.Encoder text = Base64.getUrlEncoder().withoutPadding();
        byte[] seal = key.seal(PURPOSE, parts(method, target, claim));
        return RawHeader.create(HEADER, text.encodeToString(claim) + "." + text.encodeToString(seal));
    }

    /**
     * Who the caller is by the word of another node; empty if none has passed this call on within the last minute.
     *
     * @param nowMillis the time since 1970
     */
    public static Optional<String> principal(NodeKey key, HttpRequest request, long nowMillis) {
        return request.getHeader(HEADER).flatMap(header -> principal(key, request, header.value(), nowMillis));
    }

    private static Optional<String> principal(NodeKey key, HttpRequest request, String value, long nowMillis) {
        int dot = value.indexOf('.');
        if (dot < 0) {
            return Optional.empty();
        }
        try {
            byte[] claim = Base64.getUrlDecoder().decode(value.substring(0, dot));
            byte[] seal = Base64.getUrlDecoder().decode(value.substring(dot + 1));
            return key.hasSealed(seal, PURPOSE, parts(request.method(), request.getUri(), claim))
                    ? current(new String(claim, StandardCharsets.UTF_8), nowMillis)
                    : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static Optional<String> current(String claim, long nowMillis) {
        int space = claim.indexOf(' ');
        long age = nowMillis - Long.parseLong(claim.substring(0, space));
        return Math.abs(age) <= VALID_MILLIS ? Optional.of(claim.substring(space + 1)) : Optional.empty();
    }

    private static byte[][] parts(HttpMethod method, Uri target, byte[] claim) {
        String query = target.rawQueryString().orElse("");
        return new byte[][] {bytes(method.value()), bytes(target.path()), bytes(query), claim};
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
