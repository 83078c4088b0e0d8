package io.ottla.protocol.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.node.vitals.StallDetector;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.api.ApiHandlers;
import io.ottla.protocol.memory.DirectMemory;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.frames.RequestParser;
import io.ottla.protocol.net.memory.RequestBudgets;
import io.ottla.protocol.net.memory.RequestMemory;
import io.ottla.protocol.net.sockets.EventLoopSockets;
import io.ottla.protocol.net.sockets.SocketBuffers;
import io.ottla.protocol.net.sockets.Transport;
import io.ottla.protocol.outbound.connection.Sockets;
import io.ottla.protocol.quota.ConnectionRates;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sockets Kafka's clients connect to: accepts connections and serves each with the {@link ApiHandlers}.
 *
 * <p>Owns its event loops. Everything in it may be used from any thread.
 */
public final class KafkaPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaPort.class);

    /** How long requests under way may still be answered when the port closes. */
    private static final Duration CLOSE_GRACE = Duration.ofMillis(250);

    /** Answers that a client has not taken: above the high mark it is sent no more, until the low mark. */
    private static final WriteBufferWaterMark OUTBOUND_BYTES = new WriteBufferWaterMark(64 * 1024, 256 * 1024);

    private static final long MIN_SWEEP_MS = 100;
    private static final long MAX_SWEEP_MS = 1_000;

    private final KafkaPortSettings settings;
    private final RequestMetrics metrics;
    private final Connections connections;
    private final RateLimitedLog warnings = new RateLimitedLog(LOG::warn);
    private final Transport transport;
    private final EventLoopGroup eventLoops;
    private final EventLoopSockets sockets;
    private final List<Channel> servers = new ArrayList<>();
    private final AtomicReference<@Nullable Acceptor> serving = new AtomicReference<>();
    private volatile ConnectionRates rates = ConnectionRates.NONE;

    private KafkaPort(KafkaPortSettings settings, RequestMetrics metrics) {
        this.settings = settings;
        this.metrics = metrics;
        this.connections = new Connections(settings);
        this.transport = Transport.best();
        this.eventLoops = transport.eventLoops(settings.eventLoops());
        this.sockets = new EventLoopSockets(transport, eventLoops);
    }

    /** Takes every address of the settings and serves there at once. */
    public static KafkaPort start(KafkaPortSettings settings, ApiHandlers handlers, RequestMetrics metrics) {
        KafkaPort port = bind(settings, metrics);
        port.serve(handlers, StallDetector.STEADY);
        return port;
    }

    /**
     * Takes every address of the settings. Clients that connect wait until {@link #serve}, so that a node knows its ports
     * before it can answer anything.
     *
     * @throws UncheckedIOException when one of the addresses cannot be had; none is taken, then
     */
    public static KafkaPort bind(KafkaPortSettings settings, RequestMetrics metrics) {
        KafkaPort port = new KafkaPort(settings, metrics);
        try {
            settings.listeners().forEach(port::listen);
        } catch (RuntimeException failure) {
            port.close();
            throw failure;
        }
        return port;
    }

    /** Limits the rate of new connections. Call it before {@link #serve}. */
    public void limitConnections(ConnectionRates limits) {
        rates = limits;
    }

    /** Serves every listener in plaintext. */
    public void serve(ApiHandlers handlers, StallDetector stallDetector) {
        serve(handlers, stallDetector, PortSecurity.load(BrokerSettings.defaults()));
    }

    /**
     * Accepts connections from now on and serves them; to be called once.
     *
     * @param stallDetector whether the node may serve; while it may not, nothing is read
     * @param security the listeners' TLS and SASL; the port closes it
     */
    public void serve(ApiHandlers handlers, StallDetector stallDetector, PortSecurity security) {
        PortContext context = new PortContext(
                settings,
                new RequestParser(handlers),
                RequestBudgets.of(settings.queuedBytesLimit(), settings.largeBytesLimit()),
                new RequestMemory(DirectMemory.ofThisProcess().responses()),
                metrics,
                connections,
                warnings,
                stallDetector);
        if (!serving.compareAndSet(null, new Acceptor(context, security, rates))) {
            throw new IllegalStateException("the port serves already");
        }
        servers.forEach(server -> server.config().setAutoRead(true));
        sweepRegularly();
    }

    /** The addresses it listens on, in the order of the listeners, with real ports for those given as 0. */
    public List<InetSocketAddress> addresses() {
        return servers.stream()
                .map(server -> (InetSocketAddress) server.localAddress())
                .toList();
    }

    /** Outgoing connections on the port's event loops. They work before {@link #serve}, and end with {@link #close}. */
    public Sockets sockets() {
        return sockets;
    }

    /** Stops accepting, gives requests under way a moment to be answered, and closes every connection. */
    @Override
    public void close() {
        servers.forEach(server -> server.close().awaitUninterruptibly());
        List<ChannelFuture> draining =
                connections.open().stream().map(Connection::drain).toList();
        long deadline = System.nanoTime() + CLOSE_GRACE.toNanos();
        draining.forEach(
                closed -> closed.awaitUninterruptibly(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS));
        connections.open().stream().map(Connection::closeNow).toList().forEach(ChannelFuture::awaitUninterruptibly);
        sockets.close();
        eventLoops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
        Optional.ofNullable(serving.get()).ifPresent(Acceptor::close);
    }

    private void listen(Listener listener) {
        InetSocketAddress address = listener.host().isEmpty()
                ? new InetSocketAddress(listener.port())
                : new InetSocketAddress(listener.host(), listener.port());
        ChannelFuture bound = bootstrap(listener).bind(address).awaitUninterruptibly();
        Throwable cause = bound.cause();
        if (cause != null) {
            BindException failure = new BindException(
                    "listener " + listener.name() + " cannot listen on " + address + ": " + cause.getMessage());
            failure.initCause(cause);
            throw new UncheckedIOException(failure);
        }
        servers.add(bound.channel());
    }

    private ServerBootstrap bootstrap(Listener listener) {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(eventLoops)
                .channel(transport.serverChannel())
                .option(ChannelOption.SO_BACKLOG, settings.effectiveBacklog())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.ALLOCATOR, SocketBuffers.ALLOCATOR)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, OUTBOUND_BYTES)
                .childHandler(new Accepted(listener));
        if (settings.receiveBufferBytes() > 0) {
            bootstrap.option(ChannelOption.SO_RCVBUF, settings.receiveBufferBytes());
            bootstrap.childOption(ChannelOption.SO_RCVBUF, settings.receiveBufferBytes());
        }
        if (settings.sendBufferBytes() > 0) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, settings.sendBufferBytes());
        }
        return bootstrap;
    }

    /** One timer for all connections: ten thousand idle ones cost a look at ten thousand numbers now and then. */
    private void sweepRegularly() {
        long periodMs = Math.min(
                MAX_SWEEP_MS, Math.max(MIN_SWEEP_MS, TimeUnit.NANOSECONDS.toMillis(settings.maxIdleNanos()) / 4));
        ScheduledFuture<?> _ = eventLoops.scheduleWithFixedDelay(
                () -> {
                    long now = System.nanoTime();
                    connections.open().forEach(connection -> connection.closeIfIdle(now));
                },
                periodMs,
                periodMs,
                TimeUnit.MILLISECONDS);
    }

    /** Passes the accepted channels of one listener to the {@link Acceptor}. */
    private final class Accepted extends ChannelInitializer<Channel> {
        private final Listener listener;

        Accepted(Listener listener) {
            this.listener = listener;
        }

        @Override
        protected void initChannel(Channel channel) {
            Acceptor acceptor = serving.get();
            if (acceptor != null && channel.remoteAddress() instanceof InetSocketAddress remote) {
                acceptor.accept(channel, listener.name(), remote);
            } else {
                // The port does not serve yet, or the client has disconnected already.
                var _ = channel.close();
            }
        }
    }
}
