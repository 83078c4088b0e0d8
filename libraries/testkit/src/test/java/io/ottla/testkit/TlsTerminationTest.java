package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.RemoteActorRefProvider;
import akka.stream.KillSwitch;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.node.vitals.Vitals;
import io.ottla.protocol.outbound.connection.ClusterTls;
import java.lang.reflect.Field;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
@Tag("part:security")
class TlsTerminationTest {
    private static final Config CONFIG = ConfigFactory.parseString("""
            akka.loglevel = OFF
            akka.actor.provider = remote
            akka.remote.artery { transport = tls-tcp, canonical.hostname = "127.0.0.1", canonical.port = 0 }
            akka.remote.artery.bind.bind-timeout = 60s
            """);

    @Test
    void aNodeTerminatesIfItsInboundStreamsStopFirst(@TempDir Path folder) throws Exception {
        var setup = new ClusterTls(new SecuredSetup(folder.resolve("ca")).issue("node"))
                .actorSystemSetup()
                .and(BootstrapSetup.create(CONFIG));
        ActorSystem<Void> node = ActorSystem.create(Behaviors.empty(), "node", setup);
        ActorSystem<Void> peer = ActorSystem.create(Behaviors.empty(), "peer", setup);
        try {
            Vitals.start(node);
            assertThat(node.classicSystem()
                            .actorSelection(peer.address() + "/user")
                            .resolveOne(SecuredSetup.LIMIT))
                    .succeedsWithin(SecuredSetup.LIMIT);

            stopInboundStreams(node);
            node.terminate();

            assertThat(node.getWhenTerminated()).succeedsWithin(SecuredSetup.LIMIT);
        } finally {
            node.terminate();
            peer.terminate();
        }
    }

    /** In a real shutdown a race decides this order. Akka has no public way to force it. */
    private static void stopInboundStreams(ActorSystem<?> system) throws ReflectiveOperationException {
        var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system.classicSystem()).provider();
        Field killSwitch = provider.transport().getClass().getDeclaredField("inboundKillSwitch");
        killSwitch.setAccessible(true);
        ((KillSwitch) killSwitch.get(provider.transport())).shutdown();
    }
}
