package io.ottla.protocol.outbound.connection;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import io.ottla.keys.UsedCertificates;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to Kafka brokers (2.1 or newer) as Akka Streams flows, with TLS and SASL. Thread-safe.
 *
 * <p>A flow carries length-prefixed requests and responses. It holds requests back until the login is complete, and
 * re-authenticates before a session expires (KIP-368). Every request must have a response, so acks=0 is not supported.
 */
public final class KafkaConnector implements AutoCloseable {
    private final @Nullable BiFunction<String, Integer, SSLEngine> tls;
    private final @Nullable SaslMechanism sasl;
    private final Duration connectTimeout;
    private final Duration loginTimeout;

    KafkaConnector(
            @Nullable BiFunction<String, Integer, SSLEngine> tls,
            @Nullable SaslMechanism sasl,
            Duration connectTimeout,
            Duration loginTimeout) {
        this.tls = tls;
        this.sasl = sasl;
        this.connectTimeout = connectTimeout;
        this.loginTimeout = loginTimeout;
    }

    /**
     * Reads Kafka's client settings and the key stores that they name, so it may block on the disk. It uses {@code
     * security.protocol}, {@code ssl.*}, {@code sasl.*}, {@code socket.connection.setup.timeout.ms} for TCP and {@code
     * request.timeout.ms} for the login, and ignores other settings.
     *
     * @throws IllegalArgumentException if a setting or file is unusable; the message holds no secret
     */
    public static KafkaConnector of(Map<String, ?> settings) {
        return ConnectorSettings.read(settings);
    }

    /** The certificates that connections with these settings present and trust. Blocks, and throws as {@link #of} does. */
    public static UsedCertificates certificates(Map<String, ?> settings) {
        return ConnectorSettings.certificates(settings);
    }

    /**
     * A connector that shares this one's login, with the key stores read again. Close only one of the two. Blocks, and throws as
     * {@link #of} does.
     */
    public KafkaConnector withTlsOf(Map<String, ?> settings) {
        return new KafkaConnector(ConnectorSettings.tls(settings).orElse(null), sasl, connectTimeout, loginTimeout);
    }

    /**
     * A flow that connects each time it is run. It fails with Kafka's {@code AuthenticationException} if the login is
     * refused, and with an {@code SSLException} if the broker's certificate or host name is not trusted.
     */
    public Flow<ByteString, ByteString, NotUsed> connection(ActorSystem<?> system, String host, int port) {
        Flow<ByteString, ByteString, NotUsed> transport =
                AkkaSockets.to(system, target(host, port)).flow();
        return tls == null && sasl == null
                ? transport
                : login(system, Carrier.AKKA, null, host).join(transport);
    }

    /** Runs a conversation with a node of this cluster. It fails with a {@link MisdirectedException} if another broker answers. */
    void converse(
            ActorSystem<?> system,
            Carrier<Delivery> carrier,
            Destination node,
            Flow<Delivery, ByteString, ?> conversation) {
        Sockets.Socket<Delivery> socket = carrier.sockets()
                .apply(system, target(node.address().host(), node.address().port()));
        login(system, carrier, node, node.address().host())
                .join(socket.flow())
                .join(conversation)
                .addAttributes(socket.attributes())
                .run(system);
    }

    private <T> BidiFlow<ByteString, ByteString, T, T, NotUsed> login(
            ActorSystem<?> system, Carrier<T> carrier, @Nullable Destination node, String host) {
        Executor blocking = Runnable::run;
        if (sasl != null) {
            blocking = sasl.executor().orElseGet(() -> system.dispatchers().lookup(DispatcherSelector.blocking()));
        }
        return BidiFlow.fromGraph(
                new LoginStage<>(carrier, sasl, node, host, loginTimeout, blocking, System::nanoTime));
    }

    private Sockets.Target target(String host, int port) {
        BiFunction<String, Integer, SSLEngine> engines = tls;
        return new Sockets.Target(host, port, engines == null ? null : () -> engines.apply(host, port), connectTimeout);
    }

    /** Stops refreshing tokens; it may wait for a token request. Open connections stay open. */
    @Override
    public void close() {
        if (sasl != null) {
            sasl.close();
        }
    }
}
