package io.ottla.multinode.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * An OpenID Connect issuer at which alice has signed in already. It checks the client's secret, PKCE and the redirect address.
 * {@code /mode?is=...} makes it misbehave, and {@code /grants} counts the grants by type.
 */
final class LoopbackIssuer implements AutoCloseable {
    static final String CLIENT = "console";
    static final String SECRET = "s3cret";
    static final String AUDIENCE = "ottla";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;
    private final KeyPair key;
    private final Map<String, Map<String, String>> codes = new HashMap<>();
    private final Set<String> refreshTokens = new HashSet<>();
    private final Map<String, Integer> grants = new HashMap<>();
    private String mode = "";

    LoopbackIssuer() throws IOException, GeneralSecurityException {
        key = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                route(exchange);
            } catch (GeneralSecurityException e) {
                throw new IOException(e);
            }
        });
        server.start();
    }

    /** Another site than the node's 127.0.0.1, as a real issuer is. */
    String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    private void route(HttpExchange exchange) throws IOException, GeneralSecurityException {
        Map<String, String> query = form(exchange.getRequestURI().getRawQuery());
        switch (exchange.getRequestURI().getPath()) {
            case "/.well-known/openid-configuration" ->
                respond(
                        exchange,
                        200,
                        Map.of(
                                "issuer",
                                url(),
                                "authorization_endpoint",
                                url() + "/authorize",
                                "token_endpoint",
                                url() + "/token",
                                "revocation_endpoint",
                                url() + "/revoke"));
            case "/keys" -> respond(exchange, 200, Map.of("keys", List.of(publicKey())));
            case "/authorize" -> authorize(exchange, query);
            case "/token" ->
                token(exchange, form(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            case "/revoke" -> {
                String token = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                        .get("token");
                if (refreshTokens.remove(token)) {
                    grants.merge("revoked", 1, Integer::sum);
                }
                respond(exchange, mode.equals("revocation-fails") ? 503 : 200, Map.of());
            }
            case "/grants" -> respond(exchange, 200, grants);
            case "/mode" -> {
                mode = query.getOrDefault("is", "");
                respond(exchange, 200, Map.of());
            }
            default -> respond(exchange, 404, Map.of());
        }
    }

    private void authorize(HttpExchange exchange, Map<String, String> request) throws IOException {
        String code = UUID.randomUUID().toString();
        codes.put(code, request);
        boolean valid = List.of("code", CLIENT, "S256", "openid profile")
                .equals(Stream.of("response_type", "client_id", "code_challenge_method", "scope")
                        .map(request::get)
                        .toList());
        String state = mode.equals("wrong-state") ? "other" : request.get("state");
        exchange.getResponseHeaders()
                .add(
                        "Location",
                        request.get("redirect_uri") + "?state=" + state
                                + (valid && !mode.equals("denied") ? "&code=" + code : "&error=access_denied"));
        exchange.sendResponseHeaders(302, -1);
    }

    private void token(HttpExchange exchange, Map<String, String> grant) throws IOException, GeneralSecurityException {
        String login = "Basic " + Base64.getEncoder().encodeToString((CLIENT + ":" + SECRET).getBytes(UTF_8));
        Map<String, String> request = codes.remove(grant.get("code"));
        boolean valid = request == null ? refreshTokens.remove(grant.get("refresh_token")) : matches(request, grant);
        if (!valid || !login.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            respond(exchange, 400, Map.of("error", "invalid_grant"));
            return;
        }
        grants.merge(grant.get("grant_type"), 1, Integer::sum);
        String refreshToken = UUID.randomUUID().toString();
        refreshTokens.add(refreshToken);
        String nonce = request == null || mode.equals("wrong-nonce") ? "other" : request.get("nonce");
        respond(
                exchange,
                200,
                Map.of(
                        "access_token",
                        mode.equals("opaque") ? "opaque" : signed(AUDIENCE, ""),
                        "id_token",
                        signed(mode.equals("wrong-client") ? "other" : CLIENT, nonce),
                        "refresh_token",
                        refreshToken));
    }

    private static boolean matches(Map<String, String> request, Map<String, String> grant)
            throws GeneralSecurityException {
        String challenge = base64(MessageDigest.getInstance("SHA-256")
                .digest(grant.get("code_verifier").getBytes(UTF_8)));
        return challenge.equals(request.get("code_challenge"))
                && grant.get("redirect_uri").equals(request.get("redirect_uri"));
    }

    private String signed(String audience, String nonce) throws IOException, GeneralSecurityException {
        long expiry = Instant.now().getEpochSecond() + (mode.equals("short-lived") ? 2 : 3_600);
        String content = base64(JSON.writeValueAsBytes(Map.of("alg", "RS256", "kid", "one"))) + "."
                + base64(JSON.writeValueAsBytes(
                        Map.of("iss", url(), "sub", "alice", "aud", audience, "nonce", nonce, "exp", expiry)));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key.getPrivate());
        signature.update(content.getBytes(UTF_8));
        return content + "." + base64(signature.sign());
    }

    private Map<String, String> publicKey() {
        RSAPublicKey rsa = (RSAPublicKey) key.getPublic();
        return Map.of(
                "kty",
                "RSA",
                "kid",
                "one",
                "n",
                base64(rsa.getModulus().toByteArray()),
                "e",
                base64(rsa.getPublicExponent().toByteArray()));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static Map<String, String> form(String text) {
        Map<String, String> fields = new HashMap<>();
        for (String field : text == null ? new String[0] : text.split("&", -1)) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
        return fields;
    }

    private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
        byte[] bytes = JSON.writeValueAsBytes(body);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
