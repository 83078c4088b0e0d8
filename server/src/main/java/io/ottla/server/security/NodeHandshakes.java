package io.ottla.server.security;

import akka.actor.ActorCell$;
import akka.actor.ActorContext;
import akka.actor.ActorRef;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.stream.StreamTcpException;
import akka.stream.impl.FanIn;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.metrics.RequestMetrics;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Bounds the connections to the port for other nodes that have shown no certificate yet. When there are too many, the
 * oldest is closed. Artery has neither a limit nor a time-out for them, and its only
 * hook is the creation of the TLS engine, so this class relies on internals of the pinned Akka. Thread-safe.
 */
public final class NodeHandshakes implements SSLEngineProvider {
    /** The buffers of Akka's TLS actor and of the engine, and one read from the socket. */
    private static final int HANDSHAKE_BYTES = 160 << 10;

    public static final int MAX_UNFINISHED = HeapShare.NODE_HANDSHAKES.count(HANDSHAKE_BYTES, 1_024);

    /** The number by which the TLS actor knows its input from the socket. */
    private static final int TRANSPORT_IN = 0;

    private static final String REASON = "too many TLS handshakes are unfinished";

    private final SSLEngineProvider engines;
    private final RequestMetrics metrics;
    private final int limit;
    private final RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(NodeHandshakes.class)::warn);
    private final Deque<Handshake> unfinished = new ArrayDeque<>();

    private record Handshake(SSLEngine engine, ActorRef actor) {
        /** A probe of the port connects and closes. Its actor then ends without a word to the engine. */
        @SuppressWarnings("deprecation") // Watching needs an actor; this reads the mailbox of a local one.
        boolean isOver() {
            return actor.isTerminated() || !engine.getSession().getProtocol().equals("NONE");
        }
    }

    public NodeHandshakes(SSLEngineProvider engines, RequestMetrics metrics, int limit) {
        this.limit = limit;
        this.engines = engines;
        this.metrics = metrics;
        HeapAccount.OF_PROCESS
                .work()
                .watch(
                        HeapShare.NODE_HANDSHAKES,
                        (long) limit * HANDSHAKE_BYTES,
                        unfinished,
                        all -> (long) all.size() * HANDSHAKE_BYTES);
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        SSLEngine engine = engines.createServerSSLEngine(host, port);
        // Akka calls this in the constructor of the connection's TLS actor.
        CollectionConverters.asJava(ActorCell$.MODULE$.contextStack().get()).stream()
                .filter(Objects::nonNull)
                .findFirst()
                .map(ActorContext::self)
                .ifPresent(actor -> admit(new Handshake(engine, actor)));
        return engine;
    }

    private synchronized void admit(Handshake handshake) {
        unfinished.removeIf(Handshake::isOver);
        unfinished.addLast(handshake);
        if (unfinished.size() > limit) {
            unfinished
                    .removeFirst()
                    .actor()
                    .tell(new FanIn.OnError(TRANSPORT_IN, new StreamTcpException(REASON)), ActorRef.noSender());
            metrics.nodeConnectionRefused();
            log.warn(System.nanoTime(), "closing a connection to the port for other nodes: " + REASON);
        }
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return engines.createClientSSLEngine(host, port);
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return engines.verifyClientSession(host, session);
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return engines.verifyServerSession(host, session);
    }
}
