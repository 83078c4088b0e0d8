package io.ottla.multinode.harness;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;

/**
 * A node's answer at one of its health endpoints.
 *
 * @param status the HTTP status code; 0 if the port does not answer
 * @param body JSON that lists the checks, or why there is no answer
 */
public record Health(int status, String body) {
    private static final int ANSWER_WITHIN_MS = 20_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Asks the node at {@code host:port}, over a new connection. */
    static Health ask(String address, String endpoint) {
        URI uri = URI.create(TlsPorts.url(address) + "/health/" + endpoint);
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            if (connection instanceof HttpsURLConnection secured) {
                secured.setSSLSocketFactory(TlsPorts.sockets(address));
            }
            connection.setConnectTimeout(ANSWER_WITHIN_MS);
            connection.setReadTimeout(ANSWER_WITHIN_MS);
            connection.setRequestProperty("Connection", "close");
            int status = connection.getResponseCode();
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                return new Health(status, body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return new Health(0, e.toString());
        }
    }

    /** What the node says an operator should act on. Cut records alone do not count: that warning outlasts the fault by days. */
    public List<String> warnings() {
        try {
            return status == 0
                    ? List.of()
                    : JSON.readTree(body).findValuesAsText("warning").stream()
                            .filter(text -> !text.matches("cut_records: \\d+"))
                            .toList();
        } catch (JsonProcessingException e) {
            throw new AssertionError("a health endpoint answered " + status + " without JSON: " + body, e);
        }
    }
}
