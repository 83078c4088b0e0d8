package io.ottla.web;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.completeWithFuture;
import static akka.http.javadsl.server.Directives.extractRequest;
import static akka.http.javadsl.server.Directives.extractStrictEntity;
import static akka.http.javadsl.server.Directives.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.FiniteDuration;

/** Streams, large bodies and long headers. */
class LargeExchangesTest {
    @Test
    void streamsLeaveConnectionsForOtherCallsAndHealth() throws Exception {
        HttpLimits limits =
                new HttpLimits(1024, 4, Duration.ofSeconds(60), Duration.ofSeconds(75), Duration.ofMillis(1));
        RouteSource streams = () -> path(
                "stream",
                () -> extractRequest(request -> Exchange.of(request).reserveStream(Caller.of(request))
                        ? complete(HttpEntities.createChunked(
                                ContentTypes.APPLICATION_JSON,
                                Source.single(ByteString.fromString("1")).concat(Source.never())))
                        : complete(StatusCodes.SERVICE_UNAVAILABLE)));
        List<Socket> sockets = new ArrayList<>();
        try (RunningFront front = RunningFront.limitedTo(
                limits,
                streams,
                () -> path("wait", () -> completeWithFuture(new CompletableFuture<>())),
                () -> complete("done"))) {
            for (int i = 0; i < 4; i++) {
                sockets.add(send(front, "GET /stream HTTP/1.1\r\nHost: a\r\n\r\n"));
                assertThat(status(sockets.get(i))).endsWith("200");
            }
            assertThat(front.get("/stream").statusCode()).isEqualTo(503);
            assertThat(front.post("/produce", "x").statusCode()).isEqualTo(200);
            await().until(() -> {
                sockets.add(send(front, "GET /wait HTTP/1.1\r\nHost: a\r\n\r\n"));
                return front.get("/other").statusCode() == 503;
            });
            assertThat(front.get("/health/live").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void aUsersWaitingCallsLeaveConnectionsForAnother() throws Exception {
        HttpLimits limits =
                new HttpLimits(1024, 4, Duration.ofSeconds(60), Duration.ofSeconds(75), Duration.ofMillis(1));
        Semaphore waiting = new Semaphore(0);
        RouteSource calls = () -> extractRequest(request -> {
            String user = request.getUri().path();
            if (!Exchange.of(request).startCall(user)) {
                return complete(StatusCodes.TOO_MANY_REQUESTS);
            }
            waiting.release();
            return user.equals("/mallory") ? completeWithFuture(new CompletableFuture<>()) : complete("done");
        });
        List<Socket> sockets = new ArrayList<>();
        try (RunningFront front = RunningFront.limitedTo(limits, calls)) {
            for (int call = 0; call < 8; call++) {
                sockets.add(send(front, "GET /mallory HTTP/1.1\r\nHost: a\r\n\r\n"));
                assertThat(waiting.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            }

            assertThat(front.get("/mallory").statusCode()).isEqualTo(429);
            assertThat(front.get("/alice").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void aLargeResponseIsWrittenInPieces() {
        try (RunningFront front = RunningFront.serving()) {
            Exchange exchange = new Exchange(
                    HttpRequest.create(),
                    new ConnectionWatch(HttpLimits.defaults(), new HttpMemory().connections, () -> 0));
            var entity = ResponseBody.watched(HttpResponse.create().withEntity(new byte[1 << 20]), exchange)
                    .entity();
            assertThat(entity.getContentLengthOption()).hasValue(1 << 20);
            assertThat(entity.getDataBytes()
                            .runWith(Sink.seq(), front.system())
                            .toCompletableFuture()
                            .join())
                    .hasSize(16);
        }
    }

    @Test
    void acceptsALargeChunkAndThePositionsOfManyPartitions() throws Exception {
        try (RunningFront front = RunningFront.serving(() ->
                        extractStrictEntity(FiniteDuration.apply(30, TimeUnit.SECONDS), body -> complete("done")));
                Socket socket = send(
                        front,
                        "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n200000\r\n"
                                + "x".repeat(0x200000) + "\r\n0\r\n\r\n")) {
            assertThat(status(socket)).endsWith("200");
            String id = "9999:123456789,".repeat(10_000);
            assertThat(front.get("/", "Last-Event-ID", id).statusCode()).isEqualTo(200);
            assertThat(front.get("/?last_event_id=" + id).statusCode()).isEqualTo(200);
            assertThat(front.get("/", "Other", id).statusCode()).isEqualTo(431);
        }
    }

    private static Socket send(RunningFront front, String request) throws IOException {
        Socket socket = new Socket("127.0.0.1", front.address().getPort());
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
    }
}
