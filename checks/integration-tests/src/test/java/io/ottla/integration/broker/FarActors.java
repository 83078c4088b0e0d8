package io.ottla.integration.broker;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.TestkitInternals;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Reaches actors of a cluster's brokers from outside, as another node does. */
final class FarActors implements AutoCloseable {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);
    private static final Config CONFIG = ConfigFactory.parseString("""
                    akka.loglevel = ERROR
                    akka.log-dead-letters = off
                    akka.actor.provider = remote
                    akka.remote.warn-about-direct-use = off
                    akka.remote.artery {
                      transport = tcp
                      canonical { hostname = "127.0.0.1", port = 0 }
                    }
                    """).withFallback(ConfigFactory.load());

    private final OttlaCluster cluster;
    private final ActorSystem system = ActorSystem.create("outside", CONFIG);

    FarActors(OttlaCluster cluster) {
        this.cluster = cluster;
    }

    /** The actor of a broker at this path below {@code /system/}, if it has one. */
    Optional<ActorRef> find(int broker, String path) {
        try {
            return Optional.of(system.actorSelection(
                            "akka://ottla@" + TestkitInternals.controlAddress(cluster, broker) + "/system/" + path)
                    .resolveOne(ANSWER_WITHIN)
                    .toCompletableFuture()
                    .join());
        } catch (CompletionException nobodyThere) {
            return Optional.empty();
        }
    }

    /** Ends an actor, as it would end by itself: nobody else is told. */
    void end(ActorRef actor) {
        actor.tell(PoisonPill.getInstance(), ActorRef.noSender());
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
