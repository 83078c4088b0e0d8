package io.ottla.protocol.outbound;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Carries the bytes of outgoing connections. Thread-safe. */
public interface Sockets {
    /** The dispatcher of streams to other nodes that do not run on an event loop. */
    String DISPATCHER = "ottla.node-streams-dispatcher";

    /** Akka's own TCP, which passes each read and write between three threads. */
    Sockets AKKA = new AkkaSockets();

    /**
     * Where to connect.
     *
     * @param host resolved anew for each connection
     * @param tls makes the engine of each connection; null for plaintext
     */
    record Target(String host, int port, @Nullable Supplier<SSLEngine> tls, Duration connectTimeout) {}

    /** A flow that connects each time it is run, and the dispatcher for the stream that contains it. */
    record Socket(Flow<ByteString, ByteString, NotUsed> flow, String dispatcher) {}

    /** Does not block. */
    Socket to(ActorSystem<?> system, Target target);
}
