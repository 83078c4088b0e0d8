package io.ottla.protocol.outbound.connection;

import akka.actor.typed.ActorSystem;
import akka.util.ByteString;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A way to reach a broker, whose connections emit elements of type {@code T}.
 *
 * @param asBytes consumes an element during the login
 * @param count adds an element to the responses that have arrived, without consuming it
 */
public record Carrier<T>(
        BiFunction<ActorSystem<?>, Sockets.Target, Sockets.Socket<T>> sockets,
        Function<T, ByteString> asBytes,
        BiConsumer<FrameCounter, T> count) {
    /** Akka's own TCP, which passes each read and write between three threads. */
    public static final Carrier<ByteString> AKKA = new Carrier<>(AkkaSockets::to, bytes -> bytes, FrameCounter::count);

    /** Whole responses in this memory. */
    public static Carrier<Delivery> of(Sockets sockets, ResponseReader.Memory memory) {
        return new Carrier<>(
                (system, target) -> sockets.to(system, target, memory),
                Delivery::toBytes,
                (counter, response) -> counter.countWhole());
    }
}
