package io.ottla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A server on loopback that answers as a test says. */
final class MockServer implements AutoCloseable {
    private static final String PASSWORD = "only-for-this-test";

    final AtomicInteger requests = new AtomicInteger();
    volatile HttpHandler handler = exchange -> {};

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private MockServer(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            handler.handle(exchange);
        });
        server.start();
    }

    static MockServer plain() throws IOException {
        return new MockServer(HttpServer.create());
    }

    /** With a new certificate for 127.0.0.1, which is written to this file. */
    static MockServer withTls(Path pem) throws Exception {
        Path file = pem.resolveSibling("server.p12");
        List<String> keytool = new ArrayList<>(
                List.of(System.getProperty("java.home") + "/bin/keytool", "-keystore", file.toString()));
        keytool.addAll(List.of(
                ("-J-XX:TieredStopAtLevel=1 -genkeypair -alias s3 -keyalg EC -dname CN=s3 -ext san=ip:127.0.0.1 -storepass "
                                + PASSWORD)
                        .split(" ")));
        assertThat(new ProcessBuilder(keytool).redirectErrorStream(true).start().waitFor())
                .isZero();
        KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        String certificate =
                Base64.getMimeEncoder().encodeToString(keys.getCertificate("s3").getEncoded());
        Files.writeString(pem, "-----BEGIN CERTIFICATE-----\n" + certificate + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return new MockServer(server);
    }

    /** A new server with the same certificate, if this has one. */
    MockServer another() throws IOException {
        if (server instanceof HttpsServer secure) {
            HttpsServer other = HttpsServer.create();
            other.setHttpsConfigurator(secure.getHttpsConfigurator());
            return new MockServer(other);
        }
        return plain();
    }

    String endpoint() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /** Answers each request so. Headers are names and values in turn. */
    void answer(int status, String body, String... headers) {
        handler = exchange -> {
            exchange.getRequestBody().readAllBytes();
            for (int i = 0; i < headers.length; i += 2) {
                exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
            }
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
            exchange.close();
        };
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
