package io.ottla.web;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.completeWithFuture;
import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.entity;
import static akka.http.javadsl.server.Directives.path;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import akka.http.javadsl.unmarshalling.Unmarshaller;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who gives way when a port is full of connections, or their share of the heap is used up. */
class CrowdedPortTest {
    private static final String PROBE = "GET /health/live HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String CALL = "GET /hello HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final int SHARE_BYTES = 4 << 20;

    private final List<Socket> sockets = new ArrayList<>();
    private final CompletableFuture<Void> asked = new CompletableFuture<>();
    private final CompletableFuture<HttpResponse> late = new CompletableFuture<>();
    private HttpMemory memory;
    private RunningFront front;

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        front.close();
    }

    @Test
    void strangersBeyondTheLimitOfConnectionsShutOutNeitherUsersNorProbes() throws IOException {
        start(8, Long.MAX_VALUE);
        assertServesBesideStrangers(300);
    }

    @Test
    void strangersBeyondTheShareOfTheHeapShutOutNeitherUsersNorProbes() throws IOException {
        start(4_096, SHARE_BYTES);
        assertServesBesideStrangers(260);
    }

    private void assertServesBesideStrangers(int count) throws IOException {
        Socket idle = sending(CALL);
        assertThat(status(idle)).isEqualTo(200);
        Socket waiting = sending("GET /late HTTP/1.1\r\nHost: a\r\n\r\n");
        asked.join();

        for (int i = 0; i < count; i++) {
            assertThat(status(sending(PROBE))).isEqualTo(200);
        }

        assertThat(status(sending(CALL))).as("a new user").isEqualTo(200);
        idle.getOutputStream().write(CALL.getBytes(US_ASCII));
        assertThat(status(idle)).as("a user's older connection").isEqualTo(200);
        late.complete(HttpResponse.create().withEntity("!"));
        assertThat(status(waiting)).as("a call under way").isEqualTo(200);
        assertThat(status(sockets.get(2))).as("the idlest stranger").isEqualTo(-1);
        assertThat(memory.closedConnections()).isGreaterThan(count / 2);
    }

    @Test
    void unfinishedBodiesCountAndFinishedOnesDoNot() throws Exception {
        start(4_096, SHARE_BYTES);
        String body = "x".repeat(SHARE_BYTES * 5 / 8);
        for (int i = 0; i < 3; i++) {
            assertThat(front.post("/hello", body).statusCode()).isEqualTo(200);
        }
        assertThat(memory.closedConnections()).isZero();

        for (int i = 0; i < 3; i++) {
            sending("POST /hello HTTP/1.1\r\nHost: a\r\nContent-Length: " + (body.length() + 1) + "\r\n\r\n" + body);
        }

        await().until(() -> memory.closedConnections() >= 2);
        assertThat(status(sending(CALL))).isEqualTo(200);
    }

    @Test
    void anUploadWithoutRoomGets503AndIdleConnectionsStay() throws IOException {
        start(4_096, SHARE_BYTES);
        Socket idle = sending(CALL);
        assertThat(status(idle)).isEqualTo(200);
        String body = "x".repeat(2 * SHARE_BYTES);

        for (String path : List.of("/hello", "/endpoint")) {
            assertThat(status(sending("POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length()
                            + "\r\n\r\n" + body)))
                    .as(path)
                    .isEqualTo(503);
        }

        idle.getOutputStream().write(CALL.getBytes(US_ASCII));
        assertThat(status(idle)).isEqualTo(200);
    }

    @Test
    void keepAliveEndsBeforeTheShareIsUsedUpSoNoPooledConnectionIsClosed() throws IOException {
        start(4_096, SHARE_BYTES);
        List<Socket> pool = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            Socket socket = sending(i % 2 == 0 ? CALL : "GET /missing HTTP/1.1\r\nHost: a\r\n\r\n");
            if (response(socket).contains("Connection: close")) {
                socket.close();
            } else {
                pool.add(socket);
            }
        }
        for (int i = 0; i < 50; i++) {
            assertThat(status(sending(PROBE))).isEqualTo(200);
        }

        assertThat(pool).hasSizeBetween(80, 110);
        for (Socket socket : pool) {
            socket.getOutputStream().write(CALL.getBytes(US_ASCII));
            assertThat(status(socket)).isEqualTo(200);
        }
    }

    @Test
    void longListsInHeadersCountAsTheObjectsTheyBecome() throws IOException {
        start(4_096, SHARE_BYTES);
        String list = "Accept: " + "a/b,".repeat(SHARE_BYTES / 5 / HeadWeight.ITEM_BYTES) + "*/*";

        for (int i = 0; i < 10; i++) {
            status(sending("GET /health/live HTTP/1.1\r\nHost: a\r\n" + list + "\r\n\r\n"));
        }

        await().until(() -> memory.closedConnections() >= 6);
    }

    private void start(int connections, long shareBytes) {
        memory = new HttpMemory(shareBytes);
        front = new RunningFront(
                new HttpLimits(
                        16 << 20, connections, Duration.ofMinutes(5), Duration.ofMinutes(10), Duration.ofMillis(1)),
                system -> FrontAccess.open(),
                List.of(() -> concat(
                        path("late", () -> {
                            asked.complete(null);
                            return completeWithFuture(late);
                        }),
                        path("missing", () -> complete(StatusCodes.NOT_FOUND, "!")),
                        endpoints(),
                        entity(Unmarshaller.entityToString(), body -> complete("!")))),
                memory);
    }

    private Route endpoints() {
        Endpoint upload = Endpoint.post(
                "/endpoint",
                "",
                call -> call.body().thenApply(body -> HttpResponse.create().withEntity("!")));
        return new Endpoints(front.system(), (endpoint, status, nanos) -> {}, List.of(upload)).route();
    }

    private Socket sending(String request) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), front.address().getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        try {
            socket.getOutputStream().write(request.getBytes(US_ASCII));
        } catch (SocketException closedByTheFront) {
            socket.close();
        }
        return socket;
    }

    /** Returns -1 if the connection is closed. */
    private static int status(Socket socket) throws IOException {
        String response = response(socket);
        return response.isEmpty() ? -1 : Integer.parseInt(response.substring(9, 12));
    }

    /** Reads a response up to the "!" or "}" that ends every body here. Empty if the connection is closed. */
    private static String response(Socket socket) throws IOException {
        StringBuilder response = new StringBuilder();
        try {
            for (int next = socket.getInputStream().read();
                    next >= 0 && next != '!' && next != '}';
                    next = socket.getInputStream().read()) {
                response.append((char) next);
            }
        } catch (SocketException reset) {
            return "";
        }
        return response.toString();
    }
}
