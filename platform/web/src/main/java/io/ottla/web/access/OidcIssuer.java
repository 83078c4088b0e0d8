package io.ottla.web.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.ottla.limits.logging.AuditLog;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.text.TextSource;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls an OpenID Connect issuer: its discovery document, its token endpoint and its revocation endpoint. Blocks. Thread-safe. */
final class OidcIssuer {
    private static final Logger LOG = LoggerFactory.getLogger(OidcIssuer.class);
    private static final long DISCOVERY_NANOS = Duration.ofMinutes(5).toNanos();
    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_RESPONSE_BYTES = 256 * 1024;

    private final String issuer;
    private final OidcSettings client;
    private final Supplier<Optional<SSLSocketFactory>> tls;
    private final RateLimitedLog log = new RateLimitedLog(LOG::warn);
    private final RateLimitedLog refusals = new RateLimitedLog(LOG::warn);
    private volatile @Nullable Discovery discovered;

    record Discovery(URI authorization, URI token, JsonNode document, boolean secretInBody, long readAtNanos) {}

    OidcIssuer(String issuer, OidcSettings client, Supplier<Optional<SSLSocketFactory>> tls) {
        this.issuer = issuer;
        this.client = client;
        this.tls = tls;
    }

    Discovery discovery() {
        Discovery known = discovered;
        if (known == null || System.nanoTime() - known.readAtNanos() > DISCOVERY_NANOS) {
            known = discover();
            discovered = known;
        }
        return known;
    }

    private Discovery discover() {
        JsonNode document;
        try {
            URI address = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
            document = Json.mapper().readTree(new TextSource(address).read(tls));
        } catch (IOException | IllegalArgumentException e) {
            throw unusable("its discovery document cannot be read", e);
        }
        if (!document.path("issuer").asText().equals(issuer)) {
            throw HttpError.of(
                    502, "The issuer's discovery document names another issuer than ottla.http.bearer.jwt.issuer");
        }
        List<String> methods = new ArrayList<>();
        document.path("token_endpoint_auth_methods_supported").forEach(method -> methods.add(method.asText()));
        return new Discovery(
                endpoint(document, "authorization_endpoint"),
                endpoint(document, "token_endpoint"),
                document,
                methods.contains("client_secret_post") && !methods.contains("client_secret_basic"),
                System.nanoTime());
    }

    /** The browser goes to one of them, so no other scheme may pass. */
    private URI endpoint(JsonNode document, String name) {
        String address = document.path(name).asText();
        try {
            if (address.startsWith("https://") || (address.startsWith("http://") && issuer.startsWith("http://"))) {
                return new URI(address);
            }
            throw new URISyntaxException(address, "not an https: address");
        } catch (URISyntaxException e) {
            throw unusable("its discovery document has no usable " + name, e);
        }
    }

    /** The tokens for a grant. */
    JsonNode tokens(Map<String, String> grant) {
        Discovery endpoints = discovery();
        try {
            HttpURLConnection connection = post(endpoints, endpoints.token(), grant);
            int status = connection.getResponseCode();
            JsonNode response = read(status < 400 ? connection.getInputStream() : connection.getErrorStream());
            if (status == 400 || status == 401) {
                throw refusal(response.path("error").asText("status " + status), response);
            }
            if (status != 200 || !response.isObject()) {
                throw new IOException("the token endpoint answered " + status + " without tokens");
            }
            return response;
        } catch (IOException | IllegalArgumentException e) {
            throw unusable("its token endpoint fails", e);
        }
    }

    /** Anybody may read the response, so the issuer's description goes to the log. */
    private HttpError refusal(String error, JsonNode response) {
        if (response.hasNonNull("error_description")) {
            String cause = error + ": " + response.path("error_description").asText();
            refusals.warn(System.nanoTime(), issuer + " refuses a sign-in: " + AuditLog.printable(cause));
        }
        return HttpError.of(400, "The issuer refuses the sign-in: " + error);
    }

    /** Revokes a refresh token (RFC 7009), if the issuer offers that. It answers 200 also if the token was no longer valid. */
    void revoke(String refreshToken) {
        Discovery endpoints = discovery();
        if (!endpoints.document().hasNonNull("revocation_endpoint")) {
            return;
        }
        URI address = endpoint(endpoints.document(), "revocation_endpoint");
        try {
            HttpURLConnection connection =
                    post(endpoints, address, Map.of("token", refreshToken, "token_type_hint", "refresh_token"));
            int status = connection.getResponseCode();
            JsonNode response = read(status < 400 ? connection.getInputStream() : connection.getErrorStream());
            if (status / 100 != 2) {
                throw new IOException(
                        "it answered " + status + " " + response.path("error").asText());
            }
        } catch (IOException | IllegalArgumentException e) {
            throw unusable("its revocation endpoint fails", e);
        }
    }

    private HttpURLConnection post(Discovery endpoints, URI address, Map<String, String> grant) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            tls.get().ifPresent(secure::setSSLSocketFactory);
        }
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        connection.setDoOutput(true);
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        Map<String, String> form = new TreeMap<>(grant);
        if (client.secret().isPresent() && !endpoints.secretInBody()) {
            // Okta takes a client_id beside this header for a second set of credentials, and refuses the request.
            String login =
                    encoded(client.clientId()) + ":" + encoded(client.secret().get());
            connection.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        } else {
            form.put("client_id", client.clientId());
            client.secret().ifPresent(secret -> form.put("client_secret", secret));
        }
        try (OutputStream out = connection.getOutputStream()) {
            out.write(form.entrySet().stream()
                    .map(field -> field.getKey() + "=" + encoded(field.getValue()))
                    .collect(Collectors.joining("&"))
                    .getBytes(UTF_8));
        }
        return connection;
    }

    private static JsonNode read(@Nullable InputStream body) throws IOException {
        try (body) {
            return Json.parse(body == null ? new byte[0] : body.readNBytes(MAX_RESPONSE_BYTES))
                    .orElse(MissingNode.getInstance());
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    /** Anybody may read the response, so the details go to the log. */
    private HttpError unusable(String what, Exception cause) {
        log.warn(System.nanoTime(), "Cannot sign in or out through " + issuer + ": " + what + ": " + cause);
        return HttpError.of(502, "The issuer cannot be used: " + what + "; see the node's log");
    }
}
