package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.ActorAttributes;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import io.netty.channel.EventLoopGroup;
import io.ottla.protocol.outbound.Sockets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventLoopSocketsTest {
    private static final int MIB = 1 << 20;
    /** More than the kernel's buffers of both sockets hold. */
    private static final int FLOOD_BYTES = 64 * MIB;

    private final ActorTestKit kit =
            ActorTestKit.create(ConfigFactory.parseString("akka.jvm-exit-on-fatal-error = off"));
    private final ServerSocketChannel server =
            ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    private final int port = server.socket().getLocalPort();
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
        byte[] sent = random(5 * MIB + 1);
        var received = run(Source.maybe(), null, Sink.fold(ByteString.emptyByteString(), (all, more) -> {
            assertThat(loops.next().inEventLoop()).isTrue();
            return all.concat(more);
        }));

        try (SocketChannel peer = server.accept()) {
            peer.socket().getOutputStream().write(sent);
        }

        assertThat(result(received).toArray()).isEqualTo(sent);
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
    void aStreamWithoutDemandStopsThePeerAndLosesNothing() throws Exception {
        SinkQueueWithCancel<ByteString> queue = run(Source.maybe(), null, Sink.<ByteString>queue(1));
        ByteBuffer flood = ByteBuffer.wrap(random(FLOOD_BYTES));
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try (SocketChannel peer = server.accept()) {
            peer.configureBlocking(false);
            await().pollInterval(Duration.ofMillis(5))
                    .during(Duration.ofMillis(300))
                    .until(() -> write(peer, flood) == 0);
            assertThat(flood.hasRemaining()).isTrue();

            while (received.size() < FLOOD_BYTES) {
                write(peer, flood);
                Optional<ByteString> more = result(queue.pull());
                received.writeBytes(more.orElseThrow().toArray());
            }
        }
        assertThat(ByteBuffer.wrap(received.toByteArray()).mismatch(flood.rewind()))
                .isNegative();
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
        CompletionStage<?> unused = run(Source.maybe(), null, Sink.foreach(bytes -> {
            throw new NoClassDefFoundError("thrown by the test");
        }));

        try (SocketChannel peer = server.accept()) {
            peer.write(ByteBuffer.allocate(1));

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

    private <T> T run(Source<ByteString, ?> written, @Nullable Supplier<SSLEngine> tls, Sink<ByteString, T> read) {
        Sockets.Socket socket =
                sockets.to(kit.system(), new Sockets.Target("127.0.0.1", port, tls, Duration.ofSeconds(30)));
        return written.via(socket.flow())
                .toMat(read, Keep.right())
                .addAttributes(ActorAttributes.dispatcher(socket.dispatcher()))
                .run(kit.system());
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
