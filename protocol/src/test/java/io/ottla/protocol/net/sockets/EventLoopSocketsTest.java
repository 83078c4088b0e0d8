package io.ottla.protocol.net.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import io.netty.channel.EventLoopGroup;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.ResponseReader;
import io.ottla.protocol.outbound.connection.Sockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
@Tag("part:cluster")
class EventLoopSocketsTest {
    private static final int MIB = 1 << 20;
    private static final int MEMORY_BYTES = 8 * MIB;
    private static final int REQUEST_BYTES = 12;
    /** More than the kernel's buffers of both sockets hold. */
    private static final int FLOOD_BYTES = 64 * MIB;

    private final ActorTestKit kit =
            ActorTestKit.create(ConfigFactory.parseString("akka.jvm-exit-on-fatal-error = off"));
    private final ServerSocketChannel server =
            ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    private final int port = server.socket().getLocalPort();
    private final AtomicBoolean hasMemory = new AtomicBoolean(true);
    private final ResponseReader.Memory memory = new ResponseReader.Memory(MEMORY_BYTES, hasMemory::set);
    private EventLoopGroup loops = Transport.best().eventLoops(1);
    private EventLoopSockets sockets = new EventLoopSockets(Transport.best(), loops);

    EventLoopSocketsTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        server.close();
        closeLoops();
        kit.shutdownTestKit();
    }

    @ParameterizedTest
    @EnumSource
    void everythingThatThePeerSentBeforeItClosedArrivesOnTheEventLoop(Transport wanted) throws Exception {
        closeLoops();
        Transport transport = wanted == Transport.NIO ? wanted : Transport.best();
        loops = transport.eventLoops(1);
        sockets = new EventLoopSockets(transport, loops);
        List<ByteString> sent = new ArrayList<>();
        for (int size : new int[] {9, 5 * MIB + 1, 100, 8 * 1024 - 1, 8 * 1024, 8 * 1024 + 1, 70_000, 9, MIB}) {
            sent.add(response(sent.size(), size));
        }
        var received = run(
                requests(sent.size()),
                null,
                Flow.of(Delivery.class)
                        .map(response -> {
                            assertThat(loops.next().inEventLoop()).isTrue();
                            return response.toBytes();
                        })
                        .toMat(Sink.seq(), Keep.right()));

        try (SocketChannel peer = accept(sent.size())) {
            peer.socket()
                    .getOutputStream()
                    .write(sent.stream()
                            .reduce(ByteString::concat)
                            .orElseThrow()
                            .toArray());
        }

        assertThat(result(received).equals(sent)).isTrue();
    }

    @Test
    void theLastBytesReachAPeerThatKeepsSending() throws Exception {
        byte[] sent = random(8 * MIB);
        CompletionStage<?> ended = run(Source.single(ByteString.fromArray(sent)), null, Sink.ignore());

        try (SocketChannel peer = server.accept()) {
            result(ended);
            peer.write(ByteBuffer.allocate(1_000));

            assertThat(peer.socket().getInputStream().readAllBytes()).isEqualTo(sent);
        }
    }

    @Test
    void responsesThatFindNoMemoryStopThePeerAndLoseNothing() throws Exception {
        int count = FLOOD_BYTES / MIB;
        List<ByteString> sent =
                IntStream.range(0, count).mapToObj(id -> response(id, MIB)).toList();
        ByteBuffer flood =
                sent.stream().reduce(ByteString::concat).orElseThrow().toByteBuffer();
        SinkQueueWithCancel<ByteString> queue = run(
                requests(count),
                null,
                Flow.of(Delivery.class).map(Delivery::toBytes).toMat(Sink.<ByteString>queue(1), Keep.right()));
        List<ByteString> received = new ArrayList<>();
        try (SocketChannel peer = accept(count)) {
            peer.configureBlocking(false);
            await().pollInterval(Duration.ofMillis(5))
                    .during(Duration.ofMillis(300))
                    .until(() -> write(peer, flood) == 0 && !hasMemory.get());
            assertThat(flood.hasRemaining()).isTrue();

            while (received.size() < count) {
                CompletableFuture<Optional<ByteString>> next = queue.pull().toCompletableFuture();
                await().pollInterval(Duration.ofMillis(1)).until(() -> write(peer, flood) >= 0 && next.isDone());
                received.add(result(next).orElseThrow());
            }
        }
        assertThat(received.equals(sent)).isTrue();
    }

    @Test
    void aStreamThatEndsReleasesTheResponsesThatItHasNotOpened() throws Exception {
        SinkQueueWithCancel<Delivery> unopened = run(requests(4), null, Sink.<Delivery>queue(1));
        try (SocketChannel peer = accept(4)) {
            for (int id = 0; id < 4; id++) {
                peer.write(response(id, MIB).toByteBuffer().limit(id < 3 ? MIB : 1_000));
            }
            result(unopened.pull());
            unopened.cancel();
            assertThat(peer.read(ByteBuffer.allocate(1))).isNegative();
        }

        ByteString wholeMemory = response(0, MEMORY_BYTES);
        var received = run(
                requests(1),
                null,
                Flow.of(Delivery.class).map(Delivery::toBytes).toMat(Sink.head(), Keep.right()));
        try (SocketChannel peer = accept(1)) {
            peer.write(wholeMemory.toByteBuffer());

            assertThat(result(received).equals(wholeMemory)).isTrue();
        }
    }

    @Test
    void aLoginNeitherHoldsNorAwaitsTheMemoryOfResponses() throws Exception {
        Sink<Delivery, CompletionStage<ByteString>> first =
                Flow.of(Delivery.class).map(Delivery::toBytes).toMat(Sink.head(), Keep.right());
        SinkQueueWithCancel<Delivery> stranger = run(requests(ApiKeys.API_VERSIONS, 1), null, Sink.<Delivery>queue(1));
        try (SocketChannel ofStranger = accept(1)) {
            ofStranger.write(response(0, MEMORY_BYTES).toByteBuffer().limit(8));
            result(stranger.pull());

            SinkQueueWithCancel<Delivery> holder = run(requests(1), null, Sink.<Delivery>queue(1));
            try (SocketChannel ofHolder = accept(1)) {
                ofHolder.write(response(0, MEMORY_BYTES).toByteBuffer());
                assertThat(result(holder.pull())).isPresent();

                CompletionStage<ByteString> login = run(requests(ApiKeys.SASL_HANDSHAKE, 1), null, first);
                try (SocketChannel ofLogin = accept(1)) {
                    ofLogin.write(response(0, 20).toByteBuffer());

                    assertThat(result(login).toArray())
                            .isEqualTo(response(0, 20).toArray());
                }
            }
        }
    }

    @Test
    void aPeerOfAnotherProtocolFailsTheStream() throws IOException {
        CompletionStage<?> ended = run(requests(1), null, Sink.ignore());

        try (SocketChannel peer = accept(1)) {
            peer.write(ByteBuffer.wrap("HTTP/1.1 400 Bad Request".getBytes(StandardCharsets.US_ASCII)));

            assertThatThrownBy(() -> result(ended)).hasMessageContaining("no Kafka protocol");
        }
    }

    @Test
    void aPeerThatDoesNotReadStopsTheStreamUntilItReads() throws Exception {
        AtomicLong taken = new AtomicLong();
        ByteString piece = ByteString.fromArray(new byte[MIB]);
        var flood = Source.repeat(piece).take(FLOOD_BYTES / MIB).map(bytes -> {
            taken.addAndGet(MIB);
            return bytes;
        });
        CompletionStage<?> ended = run(flood, null, Sink.ignore());

        try (SocketChannel peer = server.accept()) {
            await().during(Duration.ofMillis(500)).until(() -> taken.get() > 0 && taken.get() < FLOOD_BYTES);

            assertThat(peer.socket().getInputStream().readAllBytes()).hasSize(FLOOD_BYTES);
        }
        result(ended);
    }

    @Test
    void aRefusedConnectionFailsTheStream() throws IOException {
        server.close();

        assertThatThrownBy(() -> result(run(Source.maybe(), null, Sink.ignore())))
                .hasCauseInstanceOf(ConnectException.class);
    }

    @Test
    void aPeerWithoutTlsFailsTheStream() throws IOException, NoSuchAlgorithmException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        CompletionStage<?> ended = run(Source.maybe(), () -> engine, Sink.ignore());

        try (SocketChannel peer = server.accept()) {
            peer.write(ByteBuffer.wrap(new byte[100]));

            assertThatThrownBy(() -> result(ended)).hasCauseInstanceOf(SSLException.class);
        }
    }

    @Test
    void aFatalErrorInAStageEndsTheActorSystem() throws Exception {
        CompletionStage<?> unused = run(requests(1), null, Sink.foreach(response -> {
            throw new NoClassDefFoundError("thrown by the test");
        }));

        try (SocketChannel peer = accept(1)) {
            peer.write(response(0, 9).toByteBuffer());

            await().atMost(Duration.ofMinutes(1))
                    .until(kit.system().getWhenTerminated().toCompletableFuture()::isDone);
        }
    }

    /** A stream that hung on a closed loop would keep its actor system from terminating. */
    @Test
    void streamsEndWithThePortAndLaterOnesFail() throws Exception {
        CompletionStage<?> before = run(Source.maybe(), null, Sink.ignore());
        try (SocketChannel peer = server.accept()) {
            closeLoops();

            assertThat(peer.read(ByteBuffer.allocate(1))).isNegative();
        }

        await().until(before.toCompletableFuture()::isDone);
        CompletableFuture<?> after = run(Source.maybe(), null, Sink.ignore()).toCompletableFuture();
        await().until(after::isCompletedExceptionally);
    }

    private <T> T run(Source<ByteString, ?> written, @Nullable Supplier<SSLEngine> tls, Sink<Delivery, T> read) {
        Sockets.Socket<Delivery> socket =
                sockets.to(kit.system(), new Sockets.Target("127.0.0.1", port, tls, Duration.ofSeconds(30)), memory);
        return written.via(socket.flow())
                .toMat(read, Keep.right())
                .addAttributes(socket.attributes())
                .run(kit.system());
    }

    /** So many requests, numbered from 0; the source then stays open. */
    private static Source<ByteString, ?> requests(int count) {
        return requests(ApiKeys.FETCH, count);
    }

    private static Source<ByteString, ?> requests(ApiKeys api, int count) {
        return Source.range(0, count - 1)
                .map(id -> ByteString.fromArray(ByteBuffer.allocate(REQUEST_BYTES)
                        .putInt(8)
                        .putShort(api.id)
                        .putShort((short) 0)
                        .putInt(id)
                        .array()))
                .concat(Source.maybe());
    }

    private SocketChannel accept(int requests) throws IOException {
        SocketChannel peer = server.accept();
        peer.socket().getInputStream().readNBytes(requests * REQUEST_BYTES);
        return peer;
    }

    /** The size includes the length field. */
    private static ByteString response(int id, int size) {
        return ByteString.fromArray(ByteBuffer.wrap(random(size))
                .putInt(size - Integer.BYTES)
                .putInt(id)
                .array());
    }

    /** A write of the whole buffer would copy all of it each time. */
    private static int write(SocketChannel peer, ByteBuffer bytes) throws IOException {
        int written = peer.write(bytes.slice(bytes.position(), Math.min(MIB, bytes.remaining())));
        bytes.position(bytes.position() + written);
        return written;
    }

    private void closeLoops() {
        sockets.close();
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private static <T> T result(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}
