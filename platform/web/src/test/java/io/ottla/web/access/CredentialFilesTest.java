package io.ottla.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.RawHeader;
import com.sun.net.httpserver.HttpServer;
import io.ottla.web.Gate;
import io.ottla.web.health.Health;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsUsersAsWindowsEditorsWriteThem(String charset, @TempDir Path folder) throws IOException {
        for (String mark : charset.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
            Path file = Files.writeString(
                    folder.resolve("users"), mark + "alice: s\u00fc\u00df\r\nbob: b\r\n", Charset.forName(charset));
            assertThat(Secrets.of(file).holds("alice", "s\u00fc\u00df")).isTrue();
        }
    }

    @Test
    void tokensGet503UntilUsableKeysAreLoaded() throws IOException {
        HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"keys\": {}}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        issuer.start();
        try {
            URI keys = URI.create("http://127.0.0.1:" + issuer.getAddress().getPort());
            SignedTokens tokens = SignedTokens.of(new JwtSettings(keys, Optional.empty(), Optional.empty()), () -> 0);
            Callers callers = new Callers(Optional.empty(), Optional.empty(), Optional.of(tokens), LoginLimit.NONE);
            callers.refresh();
            var refused = (Gate.Passage.Answered)
                    callers.pass(HttpRequest.create("/").addHeader(RawHeader.create("Authorization", "Bearer a.b.c")));
            assertThat(refused.response().status().intValue()).isEqualTo(503);
            assertThat(tokens.check()).isInstanceOf(Health.NotReady.class);
        } finally {
            issuer.stop(0);
        }
    }
}
