package io.ottla.mirror.flow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.ottla.web.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;

/** Serves the status and the metrics of a mirror process. */
final class StatusServer implements AutoCloseable {

    private final HttpServer server;

    /** Binds the port. Requests wait until {@link #start}. */
    StatusServer(InetSocketAddress address) throws IOException {
        server = HttpServer.create(address, 0);
    }

    void start(Supplier<?> status, Supplier<List<FlowReport>> flows, Supplier<String> metrics) {
        serve("/mirror/status", "application/json", () -> Json.text(status.get()) + "\n");
        serve("/mirror/flows", "application/json", () -> Json.text(flows.get()) + "\n");
        serve("/mirror/metrics", "text/plain; version=0.0.4; charset=utf-8", metrics);
        server.start();
    }

    private void serve(String path, String contentType, Supplier<String> text) {
        server.createContext(path, exchange -> {
            try (exchange) {
                byte[] body = text.get().getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", contentType);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
