package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.LogsOfTopic;
import io.ottla.actors.controller.Controller.PartitionName;
import io.ottla.actors.controller.Controller.Reassignment;
import io.ottla.actors.controller.Controller.ReplicaFailed;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** A replica without its copy leads only when no other lives: whoever follows it is cut to what it holds. */
class LostCopiesTest {
    @Test
    void anUncleanElectionTakesWhoLacksTheEndBeforeThePreferredLeaderWithAnEmptyDisk() {
        MetadataImage alone = Clusters.inSync(three(), "orders", 1);

        MetadataImage back = Clusters.unfenced(Clusters.restarted(alone, 1, 12), 1);

        assertThat(orders(back).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(Clusters.electedUncleanly(back, "orders")).leader()).isEqualTo(2);
    }

    @Test
    void aCopyThatWasLostWhileAnotherLedAloneIsRememberedWhenThatOneFails() {
        MetadataImage second = Clusters.inSync(Clusters.fenced(three(), 1), "orders", 2);
        MetadataImage copying = Clusters.unfenced(Clusters.restarted(second, 1, 12), 1);

        MetadataImage dark = Clusters.fenced(copying, 2);

        assertThat(orders(dark).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(Clusters.electedUncleanly(dark, "orders")).leader()).isEqualTo(3);
    }

    @Test
    void theOrderOfTheReplicasStaysAndTheLossIsForgottenWithTheCopyInSync() {
        MetadataImage second = Clusters.inSync(Clusters.fenced(three(), 1), "orders", 2);

        MetadataImage copying = Clusters.unfenced(Clusters.restarted(second, 1, 12), 1);
        assertThat(orders(copying).replicas()).containsExactly(1, 2, 3);
        assertThat(orders(copying).emptied()).containsExactly(1);

        assertThat(orders(Clusters.inSync(copying, "orders", 2, 1)).emptied()).isEmpty();
    }

    @Test
    void theEmptyCopyLeadsWhenAnOperatorAsksAndNobodyElseLives() {
        MetadataImage alone = Clusters.fenced(Clusters.inSync(three(), "orders", 1), 2, 3);
        MetadataImage back = Clusters.unfenced(Clusters.restarted(alone, 1, 12), 1);

        assertThat(orders(Clusters.electedUncleanly(back, "orders")).leader()).isEqualTo(1);
    }

    @Test
    void anUncleanElectionTakesWhoLacksTheEndBeforeACopyThatHasOnlyBegun() {
        MetadataImage alone = Clusters.inSync(three(), "orders", 1);
        MetadataImage moving = movingFromOneToFour(alone);
        assertThat(orders(moving).replicas()).containsExactly(4, 2, 3, 1);

        MetadataImage dark = Clusters.fenced(moving, 1);

        assertThat(orders(Clusters.electedUncleanly(dark, "orders")).leader()).isEqualTo(2);
    }

    @Test
    void onlyAnOperatorElectsTheUnfinishedCopyOfAMove() {
        MetadataImage alone = Clusters.configured(
                Clusters.inSync(three(), "orders", 1), "orders", "unclean.leader.election.enable", "true");
        MetadataImage moving = movingFromOneToFour(alone);

        MetadataImage dark = Clusters.fenced(moving, 2, 3, 1);

        assertThat(orders(dark).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(Clusters.unfenced(dark, 1)).leader()).isEqualTo(1);
        assertThat(orders(Clusters.electedUncleanly(dark, "orders")).leader()).isEqualTo(4);
    }

    @Test
    void aLeaderWhoseDiskFailedLeavesItsPlaceToOthersWhileItsProcessLives() {
        MetadataImage failed = diskFailed(Clusters.inSync(three(), "orders", 1), 1);
        assertThat(orders(failed).leader()).isEqualTo(PartitionImage.NO_LEADER);

        MetadataImage lookedAt = Clusters.unfenced(Clusters.fenced(failed, 3), 3);

        assertThat(orders(lookedAt).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(Clusters.electedUncleanly(lookedAt, "orders")).leader())
                .isEqualTo(2);
    }

    @Test
    void theLastLeaderLeadsAgainWhenItsNextProcessReadsItsDisk() {
        MetadataImage failed = diskFailed(Clusters.inSync(three(), "orders", 1), 1);

        MetadataImage back = Clusters.unfenced(Clusters.restarted(failed, 1, 11), 1);

        assertThat(orders(back).leader()).isEqualTo(1);
        assertThat(orders(back).emptied()).isEmpty();
    }

    @Test
    void theOnlyReplicaIsNotElectedWhileItCannotReadItsLog() {
        MetadataImage only = Clusters.with(Clusters.of(2), "orders", 1, List.of(List.of(1)));
        MetadataImage failed = diskFailed(only, 1);

        assertThat(orders(Clusters.electedUncleanly(failed, "orders")).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(Clusters.unfenced(Clusters.restarted(failed, 1, 12), 1))
                        .leader())
                .isEqualTo(1);
    }

    @Test
    void aMissingDirectoryCostsOnlyWhatWasInIt() {
        List<Uuid> both = List.of(new Uuid(0, 11), new Uuid(0, 12));
        MetadataImage image = Clusters.of(2);
        MetadataImage settled = Clusters.unfenced(Clusters.restarted(image, 1, both, Optional.empty()), 1);
        MetadataImage orders = Clusters.with(settled, "orders", 2, List.of(List.of(1, 2)));
        MetadataImage two = Clusters.with(orders, "prices", 2, List.of(List.of(1, 2)));
        MetadataImage alone = Clusters.inSync(Clusters.inSync(two, "orders", 1), "prices", 1);

        MetadataImage back =
                Clusters.unfenced(Clusters.restarted(alone, 1, both.subList(0, 1), ordersIn(11, alone)), 1);

        assertThat(orders(back).leader()).isEqualTo(1);
        assertThat(Clusters.partition(back, "prices", 0).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(Clusters.partition(back, "prices", 0).emptied()).containsExactly(1);
    }

    @Test
    void aBrokerThatWasUnregisteredWhileItRanLeadsWhatItHas() {
        MetadataImage alone = Clusters.inSync(three(), "orders", 1);
        MetadataImage forgotten = MetadataReplay.replay(
                alone,
                new BrokerDecisions(PartitionRules.DEFAULT).unregister(alone, 1).events());

        MetadataImage back =
                Clusters.unfenced(Clusters.restarted(forgotten, 1, List.of(new Uuid(0, 11)), ordersIn(11, alone)), 1);

        assertThat(orders(back).leader()).isEqualTo(1);
    }

    /** As after a start without the disk: what was on it is there again. */
    @Test
    void theLastLeaderIsTakenFirstWhenTheDiskIsBackThatItCameWithout() {
        MetadataImage alone = Clusters.inSync(three(), "orders", 1);
        MetadataImage without = Clusters.unfenced(Clusters.restarted(alone, 1, 12), 1);
        assertThat(orders(Clusters.electedUncleanly(without, "orders")).leader())
                .isEqualTo(2);

        MetadataImage back =
                Clusters.unfenced(Clusters.restarted(without, 1, List.of(new Uuid(0, 11)), ordersIn(11, alone)), 1);

        assertThat(orders(back).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(Clusters.electedUncleanly(back, "orders")).leader()).isEqualTo(1);
    }

    @Test
    void theLastLeaderThatStoppedCleanlyAndLostItsFolderIsNotElected() {
        MetadataImage dark = Clusters.fenced(three(), 3, 2, 1);
        Optional<List<LogsOfTopic>> none = Optional.of(List.of());

        for (MetadataImage back :
                List.of(cleanly(dark, none, ordersIn(11, dark)), cleanly(dark, none, Optional.empty()))) {
            MetadataImage all = Clusters.unfenced(Clusters.unfenced(back, 2), 3);
            assertThat(orders(all).leader()).isEqualTo(PartitionImage.NO_LEADER);
            assertThat(orders(Clusters.electedUncleanly(all, "orders")).leader())
                    .isEqualTo(2);
        }
    }

    @Test
    void theLastLeaderIsTakenFirstWhenItsFolderIsPutBack() {
        MetadataImage dark = Clusters.fenced(three(), 3, 2, 1);
        MetadataImage without = Clusters.unfenced(cleanly(dark, Optional.of(List.of()), ordersIn(11, dark)), 2);
        Controller.LogChanges returned =
                new Controller.LogChanges(List.of(), ordersIn(11, dark).orElseThrow(), 0);

        MetadataImage back = Clusters.restarted(
                without,
                1,
                List.of(new Uuid(0, 11)),
                without.brokers().get(1).epoch(),
                ordersIn(11, dark),
                Optional.of(returned));

        assertThat(orders(Clusters.electedUncleanly(Clusters.unfenced(back, 1), "orders"))
                        .leader())
                .isEqualTo(1);
    }

    @Test
    void aLastLeaderThatComesBackWithItsFormerDiskIsNotElected() {
        MetadataImage dark = Clusters.fenced(three(), 3, 2, 1);

        MetadataImage back =
                Clusters.unfenced(Clusters.restarted(dark, 1, List.of(new Uuid(0, 10)), ordersIn(10, dark)), 1);

        assertThat(orders(back).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(Clusters.electedUncleanly(Clusters.unfenced(back, 2), "orders"))
                        .leader())
                .isEqualTo(2);
    }

    @Test
    void anotherEligibleReplicaLeadsInPlaceOfTheOneThatLostItsFolder() {
        MetadataImage dark =
                Clusters.fenced(Clusters.configured(three(), "orders", "min.insync.replicas", "2"), 3, 2, 1);

        MetadataImage back = cleanly(dark, Optional.of(List.of()), ordersIn(11, dark));

        assertThat(orders(back).elr()).containsExactly(2);
        assertThat(orders(Clusters.unfenced(back, 2)).leader()).isEqualTo(2);
    }

    @Test
    void aLogThatWasNeverCreatedOrIsNotListedIsNotLost() {
        MetadataImage dark = Clusters.fenced(three(), 3, 2, 1);
        Optional<List<LogsOfTopic>> none = Optional.of(List.of());

        assertThat(orders(cleanly(dark, none, none)).leader()).isEqualTo(1);
        assertThat(orders(cleanly(dark, Optional.empty(), Optional.empty())).leader())
                .isEqualTo(1);
    }

    @Test
    void theOnlyReplicaIsOfflineWithoutItsFolderAndLeadsWhenThatIsBack() {
        MetadataImage only = Clusters.with(Clusters.of(1), "orders", 1, List.of(List.of(1)));
        Optional<List<LogsOfTopic>> none = Optional.of(List.of());

        MetadataImage without = cleanly(only, none, ordersIn(11, only));
        assertThat(orders(without).leader()).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(orders(cleanly(without, none, ordersIn(11, only))).leader()).isEqualTo(PartitionImage.NO_LEADER);

        assertThat(orders(cleanly(without, ordersIn(11, only), none)).leader()).isEqualTo(1);
    }

    /** The first broker serves again after a clean shutdown, on the same directory. */
    private static MetadataImage cleanly(
            MetadataImage image, Optional<List<LogsOfTopic>> found, Optional<List<LogsOfTopic>> lost) {
        long epoch = image.brokers().get(1).epoch();
        return Clusters.unfenced(
                Clusters.restarted(
                        image,
                        1,
                        List.of(new Uuid(0, 11)),
                        epoch,
                        found,
                        lost.map(logs -> new Controller.LogChanges(logs, List.of(), 0))),
                1);
    }

    /** One log, in this directory. */
    private static Optional<List<LogsOfTopic>> ordersIn(long directory, MetadataImage image) {
        return Optional.of(List.of(new LogsOfTopic(
                new Uuid(0, directory), Clusters.topic(image, "orders").id(), List.of(0))));
    }

    private static MetadataImage diskFailed(MetadataImage image, int broker) {
        ReplicaFailed failed = new ReplicaFailed(
                broker,
                image.brokers().get(broker).incarnation(),
                Clusters.topic(image, "orders").id(),
                0);
        return MetadataReplay.replay(image, new BrokerDecisions(PartitionRules.DEFAULT).replicaFailed(image, failed));
    }

    /** Three copies on the first three of four brokers; the first broker has a log directory of its own. */
    private static MetadataImage three() {
        MetadataImage image = Clusters.of(4);
        MetadataImage settled = Clusters.unfenced(Clusters.restarted(image, 1, 11), 1);
        return Clusters.with(settled, "orders", 3, List.of(List.of(1, 2, 3)));
    }

    private static PartitionImage orders(MetadataImage image) {
        return Clusters.partition(image, "orders", 0);
    }

    private static MetadataImage movingFromOneToFour(MetadataImage image) {
        Reassignment away = new Reassignment(new PartitionName("orders", 0), Optional.of(List.of(4, 2, 3)));
        return MetadataReplay.replay(
                image,
                new ReassignmentDecisions(PartitionRules.DEFAULT, new BrokerLoads())
                        .reassign(image, away, true)
                        .events());
    }
}
