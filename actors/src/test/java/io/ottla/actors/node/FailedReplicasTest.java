package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.ControllerDefaults;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.remote.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class FailedReplicasTest {
    private static final Uuid ORDERS = new Uuid(7, 7);

    private static final ActorRef<Controller.LeadersElected> NOBODY =
            TestInbox.<Controller.LeadersElected>create().getRef();

    private final MetadataImage image = MetadataReplay.replay(
            MetadataImage.EMPTY,
            new MetadataEvent.TopicCreated("orders", ORDERS, 1, List.of(List.of(1), List.of(1), List.of(2))));
    private final List<Controller.Command> told = new ArrayList<>();
    private final NodeIdentity identity = new NodeIdentity(
            1,
            "cluster",
            UUID.randomUUID(),
            "localhost",
            9092,
            Optional.empty(),
            UUID.randomUUID(),
            List.of(),
            -1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    private final PartitionRegistry replicas = new PartitionRegistry();
    private final FailedReplicas failed = new FailedReplicas(identity, replicas, told::add, NOBODY);

    @Test
    void oneMoreThatFailsIsToldAloneAndOnce() {
        PartitionHandle second = replica(1);
        failed.add(replica(0), image);
        failed.add(second, image);
        failed.add(second, image);

        assertThat(told).containsExactly(report(0), report(1));
    }

    @Test
    void allAreToldAgainWhileTheControllerCountsOnThem() {
        failed.add(replica(0), image);
        failed.add(replica(1), image);
        told.clear();

        failed.tell(image);
        assertThat(told).containsExactly(report(0), report(1));

        told.clear();
        failed.tell(MetadataImage.EMPTY);
        assertThat(told).isEmpty();
    }

    @Test
    void theFailureOfAReplicaThatLeftSaysNothingOfTheOneThatCameAfterIt() {
        PartitionHandle left = replica(0);
        failed.add(left, image);
        replica(0);
        told.clear();

        failed.tell(image);
        failed.add(left, image);

        assertThat(told).isEmpty();
    }

    @Test
    void ofManyOnlySomeAreToldAgainAtOnceAndTheOthersNext() {
        int many = FailedReplicas.AGAIN_AT_ONCE + 1;
        MetadataImage large = MetadataReplay.replay(
                MetadataImage.EMPTY,
                new MetadataEvent.TopicCreated("orders", ORDERS, 1, Collections.nCopies(many, List.of(1))));
        IntStream.range(0, many).forEach(partition -> failed.add(replica(partition), large));
        assertThat(told).hasSize(many);
        told.clear();

        failed.tell(large);
        assertThat(told).hasSize(many - 1).doesNotContain(report(many - 1));

        failed.tell(large);
        assertThat(told).contains(report(many - 1));
    }

    @Test
    void nothingIsToldOfAPartitionThatDoesNotCountOnThisNode() {
        failed.add(replica(2), image);

        assertThat(told).isEmpty();
    }

    @Test
    void recoveredReplicaIsReportedUntilRemovedThenProposedForALeaderlessPartition() {
        PartitionHandle last = replica(0);
        failed.add(last, image);
        told.clear();

        failed.opened(last, image);
        failed.tell(image);
        assertThat(told).containsExactly(report(0));
        told.clear();
        MetadataImage without = changed(image, -1, List.of());
        failed.settle(without);
        failed.tell(without);
        assertThat(told)
                .containsExactly(new Controller.ElectLeaders(
                        Controller.Election.PREFERRED,
                        List.of(new Controller.PartitionName("orders", 0)),
                        Optional.of(identity.incarnation()),
                        NOBODY));
        told.clear();
        failed.tell(changed(without, 1, List.of(1)));

        assertThat(told).as("it leads again").isEmpty();
    }

    @Test
    void oneThatIsInSyncAgainIsNotReportedForAFailureThatIsSettled() {
        PartitionHandle replica = replica(0);
        failed.add(replica, image);
        MetadataImage without = changed(image, 2, List.of(2));
        failed.opened(replica, without);
        told.clear();

        failed.tell(changed(without, 2, List.of(2, 1)));

        assertThat(told).isEmpty();
    }

    @Test
    void theControllerElectsTheOnlyReplicaOnceItHasReopenedItsLog() {
        MetadataImage serving = MetadataReplay.replay(
                image,
                List.of(
                        new MetadataEvent.BrokerRegistered(
                                1,
                                identity.incarnation(),
                                "localhost",
                                9092,
                                Optional.empty(),
                                NodeAddress.UNKNOWN,
                                new UUID(0, 1),
                                List.of()),
                        new MetadataEvent.BrokerUnfenced(1)));
        PartitionHandle only = replica(0);
        failed.add(only, serving);
        MetadataImage offline = decided(serving);
        failed.tell(offline);
        told.add(new Controller.ElectLeaders(
                Controller.Election.PREFERRED,
                List.of(new Controller.PartitionName("orders", 0)),
                Optional.of(UUID.randomUUID()),
                NOBODY));
        assertThat(leader(decided(offline)))
                .as("after a request of an earlier process")
                .isEqualTo(-1);

        failed.opened(only, offline);
        failed.tell(offline);

        assertThat(leader(decided(offline))).isEqualTo(1);
    }

    /** The image after the controller has decided all that it was told. */
    private MetadataImage decided(MetadataImage before) {
        ControllerDecisions controller = new ControllerDecisions(
                new ControllerDefaults(1, 1, 10, PartitionRules.DEFAULT, new UpkeepSettings(false, 1_000, 60_000)),
                new Random(1));
        MetadataImage after = before;
        for (Controller.Command command : told) {
            after = MetadataReplay.replay(
                    after, controller.decide(after, command).events());
        }
        told.clear();
        return after;
    }

    private static int leader(MetadataImage image) {
        return image.topics().topic(ORDERS).orElseThrow().partitions().get(0).leader();
    }

    private static MetadataImage changed(MetadataImage before, int leader, List<Integer> isr) {
        return MetadataReplay.replay(
                before,
                new MetadataEvent.PartitionsChanged(
                        List.of(new MetadataEvent.PartitionChange(ORDERS, 0, leader, true, isr))));
    }

    private Controller.Command report(int partition) {
        return new Controller.ReplicaFailed(1, identity.incarnation(), ORDERS, partition);
    }

    private PartitionHandle replica(int partition) {
        PartitionHandle handle = new PartitionHandle(new TopicIdPartition(ORDERS, partition, "orders"));
        replicas.add(handle);
        return handle;
    }
}
