package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThatCode;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.MoveRates;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LeaderStreamTest {
    @Test
    void doesNotFailAfterTheActorSystemHasTerminated() throws Exception {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "stopped",
                ConfigFactory.parseString("akka.coordinated-shutdown.run-by-actor-system-terminate = off,"
                        + " akka.logger-startup-timeout = 60s"));
        OutboundContext context = new OutboundContext(
                system,
                "cluster-id",
                2,
                new MetadataCache(),
                () -> BrokerSettings.of(Map.of()),
                lost -> {},
                new MoveRates(),
                () -> 0);
        LeaderFeed feed = new LeaderStream(
                        context, FetchLoopTest.NO_SOCKETS, 1, Throttle.NONE, new FrameBuffers(1_000_000))
                .open(0, new PartitionHandle(new TopicIdPartition(new Uuid(5, 5), 0, "orders")));
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);

        assertThatCode(() -> feed.fetch(new FetchFrom(10, 3, 0))).doesNotThrowAnyException();
    }
}
