package io.ottla.web.access;

import static akka.http.javadsl.server.Directives.complete;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.web.FrontAccess;
import io.ottla.web.RunningFront;
import io.ottla.web.peer.NodeKey;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a browser may do for a page that a stranger has written; the requests are written out as browsers send them. */
class PagesOfOtherSitesTest {
    private static final String SITE = "http://site.example:8080";
    private static final String CONSOLE = "https://console.example.com";
    private static final String SOCKET = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

    @Test
    void changeNothingWhateverTypeTheirBodyHas() throws Exception {
        try (RunningFront front = front(Optional.of(List.of()))) {
            for (String method : List.of("POST", "PUT", "PATCH", "DELETE")) {
                for (String type : List.of("", "Content-Type: text/plain\r\n", "Content-Type: application/json\r\n")) {
                    String answer = ask(front, method, "127.0.0.1:1", "Origin: " + SITE + "\r\n" + type);

                    assertThat(answer)
                            .startsWith("HTTP/1.1 403")
                            .contains("\"error_code\":403", SITE, "ottla.http.cors.origins");
                }
            }
            assertThat(ask(front, "POST", "127.0.0.1:1", "Origin: null\r\n")).startsWith("HTTP/1.1 403");
            assertThat(ask(front, "GET", "127.0.0.1:1", "Origin: " + SITE + "\r\n" + SOCKET))
                    .startsWith("HTTP/1.1 403");
        }
    }

    @Test
    void pagesOfTheNodeItselfAndOfNamedSitesMay() throws Exception {
        try (RunningFront front = front(Optional.of(List.of()))) {
            assertThat(ask(front, "POST", "127.0.0.1:8080", "Origin: http://127.0.0.1:8080\r\n"))
                    .startsWith("HTTP/1.1 200");
            assertThat(ask(front, "POST", "127.0.0.1:8080", "Origin: " + CONSOLE + "\r\n"))
                    .startsWith("HTTP/1.1 200");
            assertThat(ask(front, "POST", "127.0.0.1:8080", "")).startsWith("HTTP/1.1 200");
        }
    }

    /** DNS rebinding: the browser takes the node for the page's own site, so that only the name tells. */
    @Test
    void reachNothingByANameOfTheirOwn() throws Exception {
        try (RunningFront front = front(Optional.of(List.of("Node-1.example")))) {
            for (String sign : List.of("Origin: " + SITE, "Referer: " + SITE + "/page", "Accept-Language: en")) {
                for (String method : List.of("GET", "POST")) {
                    assertThat(ask(front, method, "site.example:8080", sign + "\r\n"))
                            .startsWith("HTTP/1.1 421")
                            .contains("site.example", "ottla.http.hosts");
                }
            }
        }
    }

    @Test
    void browsersMayUseTheNamesOfTheNode() throws Exception {
        try (RunningFront front = front(Optional.of(List.of("Node-1.example")))) {
            for (String host : List.of(
                    "localhost:8080",
                    "LOCALHOST",
                    "ottla.localhost:1",
                    "10.0.0.3:8080",
                    "[::1]:8080",
                    "[fe80::1]",
                    "node-1.example:8080",
                    "NODE-1.EXAMPLE.")) {
                assertThat(ask(front, "GET", host, "Accept-Language: en\r\n"))
                        .as(host)
                        .startsWith("HTTP/1.1 200");
            }
            assertThat(ask(front, "GET", "site.example", "Accept-Language: en\r\nOrigin: " + CONSOLE + "\r\n"))
                    .as("a site that is named")
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void programsMayUseAnyNameAndSoMayAllWhereCallersAreAskedWhoTheyAre() throws Exception {
        try (RunningFront open = front(Optional.of(List.of()));
                RunningFront asking = front(Optional.empty())) {
            assertThat(ask(open, "POST", "broker.internal:8080", "")).startsWith("HTTP/1.1 200");
            assertThat(ask(asking, "GET", "site.example", "Accept-Language: en\r\n"))
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void nodeJsIsNoBrowserAndAReverseProxyMayRewriteTheHost() throws Exception {
        try (RunningFront front = front(Optional.of(List.of()))) {
            assertThat(ask(front, "GET", "ottla", "Accept-Language: *\r\nSec-Fetch-Mode: cors\r\n"))
                    .startsWith("HTTP/1.1 200");
            assertThat(ask(front, "GET", "ottla", "Accept-Language: *\r\n")).startsWith("HTTP/1.1 421");
            assertThat(ask(front, "POST", "127.0.0.1", "Origin: " + SITE + "\r\nSec-Fetch-Site: same-origin\r\n"))
                    .startsWith("HTTP/1.1 200");
        }
    }

    private static RunningFront front(Optional<Collection<String>> hosts) {
        return RunningFront.guarded(
                system -> new FrontAccess(
                        Optional.empty(),
                        AccessGate.of(
                                system,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                new Sites(List.of(CONSOLE), hosts),
                                NodeKey::random)),
                () -> complete("done"));
    }

    private static String ask(RunningFront front, String method, String host, String headers) throws IOException {
        URI uri = front.uri("/");
        String length = method.equals("GET") ? "" : "Content-Length: 0\r\n";
        String close = headers.contains("Upgrade") ? "" : "Connection: close\r\n";
        try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write((method + " / HTTP/1.1\r\nHost: " + host + "\r\n" + headers + length + close + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            byte[] answer = new byte[4096];
            int read = socket.getInputStream().readNBytes(answer, 0, close.isEmpty() ? 12 : answer.length);
            return new String(answer, 0, read, StandardCharsets.UTF_8);
        }
    }
}
