package io.ottla.protocol.outbound.connection;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.stream.Attributes;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Carries the connections between nodes: whole requests out, whole responses in. Thread-safe. */
public interface Sockets {
    /** The dispatcher of the streams of links, which do not run on an event loop. */
    String DISPATCHER = "ottla.node-streams-dispatcher";

    /**
     * Where to connect.
     *
     * @param host resolved anew for each connection
     * @param tls makes the engine of each connection; null for plaintext
     */
    record Target(String host, int port, @Nullable Supplier<SSLEngine> tls, Duration connectTimeout) {}

    /** A flow that connects each time it is run. The stream that contains it must have these attributes, which name its dispatcher. */
    record Socket<T>(Flow<ByteString, T, NotUsed> flow, Attributes attributes) {}

    /** Gives the stages of a stream the timers of its event loop, which are finer than Akka's and wake no other thread. */
    record Timers(ScheduledExecutorService loop) implements Attributes.Attribute {}

    /** Where the memory for responses is allocated, which may wait for the garbage collector. */
    static Executor allocator(ActorSystem<?> system) {
        return system.dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER));
    }

    /** Does not block. */
    Socket<Delivery> to(ActorSystem<?> system, Target target, ResponseReader.Memory memory);
}
