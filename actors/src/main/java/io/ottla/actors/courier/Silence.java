package io.ottla.actors.courier;

import akka.actor.ClassicActorSystemProvider;
import akka.event.EventStream;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;

/** A node's {@code ottla.silence.ms}, from which its waits for other nodes follow (safety rule M10). Any thread. */
public final class Silence {
    private static final long DEFAULT_MS = 1_500;

    /** Akka gives a failure detector nothing of its actor system but the event stream. */
    private static final Map<EventStream, Silence> OF_NODES = Collections.synchronizedMap(new WeakHashMap<>());

    private volatile LongSupplier setting = () -> DEFAULT_MS;

    private Silence() {}

    /** That of the node with this actor system. */
    public static Silence of(ClassicActorSystemProvider system) {
        return of(system.classicSystem().eventStream());
    }

    static Silence of(EventStream events) {
        return OF_NODES.computeIfAbsent(events, _ -> new Silence());
    }

    /** Reads the setting from here on. The supplier must not refer to the actor system. */
    public void follow(LongSupplier silenceMs) {
        setting = silenceMs;
    }

    /** The silence after which a broker is fenced. */
    public long ms() {
        return setting.getAsLong();
    }

    /** Lengthens a wait by the factor that the setting exceeds its default by. No wait gets shorter. */
    public long stretch(long defaultMs) {
        return defaultMs * Math.max(ms(), DEFAULT_MS) / DEFAULT_MS;
    }
}
