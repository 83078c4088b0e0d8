package io.ottla.protocol.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.tls.TestKeys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

/** The guard finds each record header, wherever a read ends. */
class RenegotiationGuardTest {
    private static final int HEADER_BYTES = Sizes.constant("net.RenegotiationGuard", "HEADER_BYTES");
    private static final byte HANDSHAKE = 22;
    private static final byte APPLICATION_DATA = 23;

    /** The edges of a length's two bytes and of their signs, and the largest plain and encrypted records of TLS 1.2. */
    private static final Sizes BODIES = Sizes.around(1, 1 << 7, 1 << 8, 1 << 14, (1 << 14) + 2048, 1 << 15, 0xffff)
            .between(0, 0xffff);

    @Test
    void passesDataAndRefusesTheNextHandshake() throws Exception {
        SslHandler tls = afterHandshake();
        BODIES.all().forEach(body -> {
            byte[] records = twoRecords(body);
            int end = HEADER_BYTES + body;
            Sizes.around(1, HEADER_BYTES - 1, HEADER_BYTES, end, end + HEADER_BYTES)
                    .between(1, records.length - 1)
                    .all()
                    .forEach(cut -> check(tls, records, cut));
        });
    }

    private static void check(SslHandler tls, byte[] records, int cut) {
        AtomicInteger refusals = new AtomicInteger();
        EmbeddedChannel channel = new EmbeddedChannel(new RenegotiationGuard(tls, refusals::incrementAndGet));

        channel.writeInbound(Unpooled.wrappedBuffer(records).writerIndex(cut));
        channel.writeInbound(Unpooled.wrappedBuffer(records).readerIndex(cut));
        assertThat(refusals).as("%d bytes, cut at %d", records.length, cut).hasValue(0);

        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {HANDSHAKE}));
        assertThat(refusals)
                .as("a handshake behind %d bytes, cut at %d", records.length, cut)
                .hasValue(1);
        assertThat(channel.inboundMessages().stream().map(read -> ((ByteBuf) read).readableBytes()))
                .containsExactly(cut, records.length - cut);
        channel.finishAndReleaseAll();
    }

    /** Each byte of their bodies would be refused if it were taken for the start of a header. */
    private static byte[] twoRecords(int bodyBytes) {
        byte[] body = new byte[bodyBytes];
        Arrays.fill(body, HANDSHAKE);
        ByteBuffer records = ByteBuffer.allocate(2 * (HEADER_BYTES + bodyBytes));
        while (records.hasRemaining()) {
            records.put(APPLICATION_DATA)
                    .putShort((short) 0x0303)
                    .putShort((short) bodyBytes)
                    .put(body);
        }
        return records.array();
    }

    private static SslHandler afterHandshake() throws IOException {
        SslHandler tls = handler(SslContextBuilder.forServer(pem("rsa.crt"), pem("rsa.key")));
        EmbeddedChannel server = new EmbeddedChannel(tls);
        EmbeddedChannel client = new EmbeddedChannel(
                handler(SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE)));
        while (!client.outboundMessages().isEmpty()) {
            deliver(client, server);
            deliver(server, client);
        }
        assertThat(tls.handshakeFuture().isSuccess()).isTrue();
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
        return tls;
    }

    private static SslHandler handler(SslContextBuilder context) throws SSLException {
        SslHandler handler = context.sslProvider(SslProvider.JDK)
                .protocols("TLSv1.2")
                .build()
                .newHandler(ByteBufAllocator.DEFAULT);
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }

    private static InputStream pem(String name) throws IOException {
        return new ByteArrayInputStream(TestKeys.text(name).getBytes(US_ASCII));
    }
}
