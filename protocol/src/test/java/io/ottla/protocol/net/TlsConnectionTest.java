package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.listener.ListenerSecurity;
import io.ottla.protocol.tls.ServerTls;
import io.ottla.protocol.tls.TestKeys;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.message.MetadataRequestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A connection with mutual TLS, on both engines. */
class TlsConnectionTest extends ConnectionFixture {
    private static final int WHOLE = Integer.MAX_VALUE;

    private final EmbeddedChannel client = new EmbeddedChannel();
    private final Logger logger = (Logger) LoggerFactory.getLogger(KafkaPort.class);
    private final Level configuredLevel = logger.getLevel();
    private final ListAppender<ILoggingEvent> warnings = new ListAppender<>();

    @BeforeEach
    void recordWarnings() {
        warnings.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(warnings);
    }

    @AfterEach
    void release() {
        logger.detachAppender(warnings);
        logger.setLevel(configuredLevel);
        client.releaseOutbound();
        channel.releaseOutbound();
    }

    @ParameterizedTest
    @CsvSource({"jdk, 1", "jdk, 7", "auto, 65536"})
    void servesUntilTheClientRenegotiates(String engine, int bytesPerRead) throws IOException {
        SslHandler clientTls = connect(engine, "ec.crt");
        askMetadata(bytesPerRead);
        askMetadata(bytesPerRead);
        assertThat(metadata.count()).isEqualTo(2);

        clientTls.renegotiate();
        deliver(client, channel, bytesPerRead);

        assertClosedWithOneWarning("TLS renegotiation is not supported");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "auto"})
    void refusesAnExpiredCertificateEvenIfTheTrustStoreListsIt(String engine) throws IOException {
        connect(engine, "expired.crt");
        askMetadata(WHOLE);

        assertClosedWithOneWarning("the client certificate is not valid now");
        assertThat(metadata.count()).isZero();
    }

    private SslHandler connect(String engine, String clientCertificate) throws IOException {
        ListenerSecurity security = new ListenerSecurity(
                BrokerSettings.defaults(), Optional.of(tls(engine, "ec.crt", clientCertificate)), Optional.empty());
        channel.freezeTime();
        connection.secure(new SecuredListener(() -> security, () -> Runnable::run));

        SSLEngine clientEngine =
                tls("jdk", clientCertificate, "ec.crt").jdkContext().createSSLEngine();
        clientEngine.setUseClientMode(true);
        clientEngine.setEnabledProtocols(new String[] {"TLSv1.2"});
        SslHandler handler = new SslHandler(clientEngine);
        handler.setHandshakeTimeoutMillis(0);
        client.pipeline().addLast(handler);
        for (int roundTrip = 0; roundTrip < 3; roundTrip++) {
            deliver(client, channel, WHOLE);
            deliver(channel, client, WHOLE);
        }
        assertThat(handler.handshakeFuture().isSuccess()).isTrue();
        return handler;
    }

    private static ServerTls tls(String engine, String own, String trusted) throws IOException {
        return ServerTls.load(
                BrokerSettings.of(Map.of(
                        "ottla.ssl.engine", engine,
                        "ssl.keystore.key", TestKeys.text("ec.key"),
                        "ssl.keystore.certificate.chain", TestKeys.text(own),
                        "ssl.truststore.certificates", TestKeys.text(trusted))),
                SslClientAuth.REQUIRED);
    }

    private void askMetadata(int bytesPerRead) {
        client.writeOutbound(Frames.framed(new MetadataRequestData(), 12, 1));
        deliver(client, channel, bytesPerRead);
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to, int bytesPerRead) {
        from.runPendingTasks();
        for (ByteBuf sent = from.readOutbound(); sent != null; sent = from.readOutbound()) {
            while (sent.isReadable() && to.isOpen()) {
                to.writeInbound(sent.readBytes(Math.min(bytesPerRead, sent.readableBytes())));
            }
            sent.release();
        }
    }

    private void assertClosedWithOneWarning(String reason) {
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
        assertThat(warnings.list).hasSize(1);
        assertThat(warnings.list.get(0).getFormattedMessage()).contains(reason);
    }
}
