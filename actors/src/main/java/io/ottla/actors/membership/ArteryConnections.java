package io.ottla.actors.membership;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.Association;
import akka.stream.SharedKillSwitch;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Replaces Artery's connections to another node. After a black hole, an old connection waits for TCP's next retransmission, which can
 * be two minutes away, while a new one works at once.
 *
 * <p>Akka 2.8.5 has no call for this. So its streams are stopped the way it stops idle ones: they start again with the next message, and
 * the other node is not quarantined. Messages that wait are lost.
 */
final class ArteryConnections {
    private ArteryConnections() {}

    static void replace(ActorSystem<?> system, Address peer) throws ReflectiveOperationException {
        if (!(system.classicSystem() instanceof ExtendedActorSystem classic
                && classic.provider() instanceof RemoteActorRefProvider remote
                && remote.transport() instanceof ArteryTransport artery)) {
            return;
        }
        Association association = artery.association(peer);
        Throwable idle = (Throwable) Class.forName(Association.class.getName() + "$OutboundStreamStopIdleSignal$")
                .getField("MODULE$")
                .get(null);
        // Of the control stream only the connection may end, because the stream numbers its messages.
        abort(association.associationState().controlIdleKillSwitch(), idle);
        Method setStopReason =
                Association.class.getDeclaredMethod("setStopReason", int.class, Association.StopSignal.class);
        setStopReason.setAccessible(true);
        for (var stream : streams(association).entrySet()) {
            int queue = (Integer) stream.getKey();
            if (queue != Association.ControlQueueIndex() && association.isStreamActive(queue)) {
                setStopReason.invoke(association, queue, idle);
                abort(stream.getValue().streamKillSwitch(), idle);
            }
        }
    }

    private static void abort(@Nullable SharedKillSwitch stream, Throwable cause) {
        if (stream != null) {
            stream.abort(cause);
        }
    }

    @SuppressWarnings("unchecked") // the field's declared type
    private static Map<Object, Association.OutboundStreamMatValues> streams(Association association)
            throws ReflectiveOperationException {
        Field field = Association.class.getDeclaredField("streamMatValues");
        field.setAccessible(true);
        var streams = (AtomicReference<scala.collection.immutable.Map<Object, Association.OutboundStreamMatValues>>)
                field.get(association);
        return CollectionConverters.asJava(streams.get());
    }
}
