package io.ottla.web.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpRequest;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpServer;
import io.ottla.web.Gate;
import io.ottla.web.endpoint.HttpError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** What goes wrong around a sign-in. ConsoleAccessIT follows the sign-in itself in a browser. */
class OidcIssuerTest {
    private static final String ENDPOINTS = "'authorization_endpoint':'URL/authorize','token_endpoint':'URL/token'";

    private HttpServer server;
    private String url;
    private volatile String discovery = "";
    private volatile String received = "";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        url = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/", exchange -> {
            try (exchange) {
                received = exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                boolean refuses = received.contains("code=used");
                exchange.sendResponseHeaders(refuses ? 400 : 200, 0);
                exchange.getResponseBody()
                        .write((refuses
                                        ? "{'error':'invalid_grant','error_description':'AADSTS9002327\\nSPA'}"
                                        : discovery)
                                .replace("URL", url)
                                .replace('\'', '"')
                                .getBytes(UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "<html> | its discovery document cannot be read",
                "{'issuer':'URL/other'} | names another issuer",
                "{'issuer':'URL','authorization_endpoint':'javascript:void(0)'} | no usable authorization_endpoint"
            })
    void refusesAnUnusableDiscoveryDocument(String document, String message) {
        discovery = document;
        assertThatThrownBy(() -> issuer(Optional.empty()).discovery())
                .isInstanceOf(HttpError.class)
                .hasMessageContaining(message);
    }

    @Test
    void sendsASecretOnlyIfThereIsOneAndInTheWayThatTheIssuerTakes() {
        discovery = "{'issuer':'URL'," + ENDPOINTS + ",'token_endpoint_auth_methods_supported':['client_secret_post']}";
        issuer(Optional.empty()).tokens(Map.of("code", "a&b"));
        assertThat(received).isEqualTo("null client_id=console&code=a%26b");
        issuer(Optional.of("s")).tokens(Map.of("code", "c"));
        assertThat(received).isEqualTo("null client_id=console&client_secret=s&code=c");
        assertThatThrownBy(() -> issuer(Optional.empty()).tokens(Map.of("code", "used")))
                .hasMessage("The issuer refuses the sign-in: invalid_grant");
    }

    @Test
    void namesTheClientOnlyOnceWithBasic() {
        discovery = "{'issuer':'URL'," + ENDPOINTS + "}";
        issuer(Optional.of("s")).tokens(Map.of("code", "c"));
        assertThat(received).isEqualTo("Basic Y29uc29sZTpz code=c");
    }

    @Test
    void logsTheIssuersDescriptionOfARefusalInOneLine() {
        discovery = "{'issuer':'URL'," + ENDPOINTS + "}";
        Logger logger = (Logger) LoggerFactory.getLogger(OidcIssuer.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            assertThatThrownBy(() -> issuer(Optional.empty()).tokens(Map.of("code", "used")))
                    .hasMessageNotContaining("AADSTS");
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("invalid_grant: AADSTS9002327?SPA"));
    }

    @Test
    void aClientNeedsTheIssuersUrl() {
        JwtSettings named = new JwtSettings(URI.create(url), Optional.of("shop"), Optional.empty());
        for (Optional<JwtSettings> signed : List.of(Optional.<JwtSettings>empty(), Optional.of(named))) {
            assertThatThrownBy(() -> OidcSettings.requireIssuer(signed)).hasMessageContaining("bearer.jwt.issuer");
        }
    }

    @Test
    void onlyASmallRequestToTheSignInNeedsNoLogin() {
        assertThat(Gate.isPublic(HttpRequest.POST("/console/sign-in").withEntity("{}")))
                .isTrue();
        assertThat(Gate.isPublic(HttpRequest.POST("/console/sign-in").withEntity("x".repeat(40_000))))
                .isFalse();
        assertThat(Gate.isPublic(HttpRequest.POST("/console/sign-in/other").withEntity("{}")))
                .isFalse();
    }

    private OidcIssuer issuer(Optional<String> secret) {
        return new OidcIssuer(url, new OidcSettings("console", secret, List.of()), Optional::empty);
    }
}
