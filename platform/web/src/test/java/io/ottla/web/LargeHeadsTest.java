package io.ottla.web;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.entity;
import static akka.http.javadsl.server.Directives.extractDataBytes;
import static akka.http.javadsl.server.Directives.extractMaterializer;
import static akka.http.javadsl.server.Directives.onSuccess;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.unmarshalling.Unmarshaller;
import akka.stream.javadsl.Sink;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bounds on one request head, and on all unfinished heads of a port. */
@Tag("system")
@Tag("part:http")
public class LargeHeadsTest {
    private static final String START = "GET /hello HTTP/1.1\r\nHost: localhost\r\n";
    private static final String CHUNKED = "POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";
    private static final String POSITION = "Last-Event-ID: " + "7".repeat(192 << 10) + "\r\n";
    private static RunningFront front;

    @BeforeAll
    static void start() {
        front = RunningFront.serving(
                () -> entity(Unmarshaller.entityToString(), body -> complete(body.length() + ";")));
    }

    @AfterAll
    static void stop() {
        front.close();
    }

    @Test
    void boundsHeads() throws IOException {
        assertBoundsHeads(front, SocketFactory.getDefault());
    }

    /** Checks both bounds on a front that answers {@code /hello}, over sockets with or without TLS. */
    public static void assertBoundsHeads(RunningFront front, SocketFactory sockets) throws IOException {
        long before = front.refusedHeads();
        String tooLong = (START + POSITION.repeat(3)).substring(0, RequestFraming.MAX_HEAD_BYTES + 1);
        try (Socket socket = sending(front, sockets, tooLong)) {
            assertThat(status(socket)).contains(" 431 ");
        }
        assertThat(front.refusedHeads()).isEqualTo(before + 1);

        List<Socket> holders = new ArrayList<>();
        try (Socket slow = sending(front, sockets, START)) {
            for (int i = 0; i <= HeadBudget.PORT_BYTES / (2 * POSITION.length()); i++) {
                holders.add(sending(front, sockets, START + POSITION + POSITION));
            }
            assertThat(status(holders.get(0))).as("the oldest large head").contains(" 503 ");
            try (Socket resuming = sending(front, sockets, START + POSITION + "\r\n")) {
                assertThat(status(resuming)).contains(" 200 ");
            }
            slow.getOutputStream().write("\r\n".getBytes(US_ASCII));
            assertThat(status(slow)).as("an older small head").contains(" 200 ");
        } finally {
            for (Socket holder : holders) {
                holder.close();
            }
        }
    }

    @Test
    void countsNeitherBodiesNorEarlierHeadsOfTheConnection() throws IOException {
        String body = "x".repeat(1 << 20);
        String requests = "POST / HTTP/1.1\r\nHost: localhost\r\ncontent-LENGTH: 1048576\r\n\r\n" + body + "\r\n"
                + CHUNKED + "100000;a=b\r\n" + body + "\r\n0000000000000001\r\nx\r\n0\r\nSum: 1\r\n\r\n"
                + (START + POSITION + "\r\n").repeat(3)
                + START + "Connection: close\r\n\r\n";
        try (Socket socket = sending(front, SocketFactory.getDefault(), requests)) {
            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII).split("\r\n\r\n", -1))
                    .extracting(part -> part.replaceFirst("(?s)HTTP/1.1 200.*", ""))
                    .containsExactly("", "1048576;", "1048577;", "0;", "0;", "0;", "0;");
        }
    }

    /** The parser would keep a whole chunk, of up to 17 MiB on each connection, before any login is checked. */
    @Test
    void passesAChunkOnAsItArrives() throws IOException {
        try (RunningFront streaming = RunningFront.serving(() ->
                        extractMaterializer(materializer -> extractDataBytes(body -> onSuccess(
                                body.runWith(Sink.head(), materializer), first -> complete(first.utf8String())))));
                Socket socket =
                        sending(streaming, SocketFactory.getDefault(), CHUNKED + "1000000\r\nthe start of 16 MiB")) {
            assertThat(status(socket)).contains(" 200 ");
        }
    }

    @Test
    void refusesABrokenChunk() throws IOException {
        for (String chunks : List.of("zz\r\n", "1\r\nx0\r\n\r\n", "1\r\nxy\r\n0\r\n\r\n")) {
            try (Socket socket = sending(front, SocketFactory.getDefault(), CHUNKED + chunks)) {
                assertThat(status(socket)).as(chunks).contains(" 400 ");
            }
        }
    }

    /** The parser keeps the buffers of a large head, also when a small one follows. */
    @Test
    void closesIdleConnectionsWhoseAnsweredHeadsExceedTheBudget() throws IOException {
        List<Socket> kept = new ArrayList<>();
        try (Socket ordinary =
                sending(front, SocketFactory.getDefault(), START + "Cookie: " + "c".repeat(6_000) + "\r\n\r\n")) {
            assertThat(status(ordinary)).contains(" 200 ");
            long before = front.refusedHeads();
            for (int i = 0; i <= HeadBudget.PORT_BYTES / (2 * POSITION.length()) + 1; i++) {
                kept.add(sending(
                        front, SocketFactory.getDefault(), START + POSITION + POSITION + "\r\n" + START + "\r\n"));
                status(kept.get(i));
            }

            for (int i = 0; i < 3; i++) {
                kept.add(sending(front, SocketFactory.getDefault(), START + POSITION + "\r\n"));
                assertThat(status(kept.get(kept.size() - 1)))
                        .as("a smaller head")
                        .contains(" 200 ");
            }

            assertThat(front.refusedHeads()).isGreaterThan(before);
            assertThat(isClosedByPeer(kept.get(0)))
                    .as("the oldest of the largest")
                    .isTrue();
            ordinary.getOutputStream().write((START + "Connection: close\r\n\r\n").getBytes(US_ASCII));
            assertThat(new String(ordinary.getInputStream().readAllBytes(), US_ASCII))
                    .contains(" 200 ");
        } finally {
            for (Socket socket : kept) {
                socket.close();
            }
        }
    }

    @Test
    void boundsTrailers() throws IOException {
        String request = CHUNKED + "1\r\nx\r\n0\r\nSum: " + "1".repeat(RequestFraming.MAX_TRAILER_BYTES);
        try (Socket socket = sending(front, SocketFactory.getDefault(), request)) {
            assertThat(status(socket)).contains(" 400 ");
        }
    }

    @Test
    void refusesABodyWhoseLengthIsInDoubt() throws IOException {
        for (String headers : List.of(
                "Content-Length: 1\r\nContent-Length: 2",
                "Content-Length: 1\r\n 0",
                "Content-Length: -1",
                "Content-Length:" + " ".repeat(100) + "1",
                "Content-Length: 1\r\nTransfer-Encoding: chunked",
                "Transfer-Encoding: chunked\r\nContent-Length: 1",
                "Transfer-Encoding: @")) {
            try (Socket socket = sending(front, SocketFactory.getDefault(), START + headers + "\r\n\r\n")) {
                assertThat(status(socket)).as(headers).contains(" 400 ");
            }
        }
    }

    @Test
    void answersAnotherProtocolWithoutWaitingForABlankLine() throws IOException {
        try (Socket socket = sending(front, SocketFactory.getDefault(), "\u0016\u0003\u0001")) {
            assertThat(status(socket)).contains(" 400 ");
        }
    }

    private static boolean isClosedByPeer(Socket socket) throws IOException {
        try {
            socket.getInputStream().readAllBytes();
            return true;
        } catch (SocketException reset) {
            return true;
        } catch (SocketTimeoutException open) {
            return false;
        }
    }

    private static Socket sending(RunningFront front, SocketFactory sockets, String text) throws IOException {
        Socket socket = sockets.createSocket(
                InetAddress.getLoopbackAddress(), front.address().getPort());
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
    }
}
