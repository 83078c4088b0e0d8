package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
                        context,
                        FetchLoopTest.NO_SOCKETS,
                        new LeaderStream.Among(1, 0, 1),
                        Throttle.NONE,
                        new FrameBuffers(1_000_000),
                        Optional::empty)
                .open(0, new PartitionHandle(new TopicIdPartition(new Uuid(5, 5), 0, "orders")));
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);

        assertThatCode(() -> feed.fetch(new FetchFrom(10, 3, 0))).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 6, 8, 12})
    void thePartitionsOfOneLeaderSpreadOverItsStreams(int brokers) {
        Map<Integer, Long> byStream = IntStream.range(0, 400)
                .mapToObj(nth -> new TopicIdPartition(new Uuid(5, 7), nth * brokers, "orders"))
                .collect(Collectors.groupingBy(id -> TcpLeaderFeeds.numberOf(id, 8), Collectors.counting()));

        assertThat(byStream).containsOnlyKeys(0, 1, 2, 3, 4, 5, 6, 7);
        assertThat(byStream.values()).allMatch(partitions -> partitions >= 40 && partitions <= 60);
    }
}
