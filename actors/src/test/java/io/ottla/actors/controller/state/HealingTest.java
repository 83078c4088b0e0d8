package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.PartitionName;
import io.ottla.actors.controller.Controller.Reassignment;
import io.ottla.actors.controller.state.balance.AbsenceBook;
import io.ottla.actors.controller.state.balance.HealingGoal;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the controller does by itself as time passes (safety rule R6). */
class HealingTest {
    private static final long HEAL_AFTER_MS = 10_000;

    private Healer healer = newController();
    private Set<Integer> answering = Set.of();
    private long nowMs;

    @Test
    void aReplicaOnABrokerThatIsGoneForLongIsCreatedAnewAndTheOldOneIsNotDropped() {
        MetadataImage gone = Clusters.fenced(orders(5), 3);

        assertThat(after(gone, HEAL_AFTER_MS - 1)).isEqualTo(gone);
        PartitionImage healing = orders(after(gone, HEAL_AFTER_MS));

        assertThat(healing.replicas()).startsWith(1, 2, 3).hasSize(4);
        assertThat(healing.addingReplicas()).hasSize(1);
        assertThat(healing.removingReplicas()).isEmpty();
    }

    @Test
    void theNewestCopyGoesWhenTheBrokerIsBackAndInSync() {
        MetadataImage healing = after(Clusters.fenced(orders(5), 3), HEAL_AFTER_MS);
        int newest = orders(healing).addingReplicas().get(0);
        MetadataImage healed = Clusters.inSync(healing, "orders", 1, 2, newest);
        MetadataImage back = Clusters.unfenced(healed, 3);
        assertThat(orders(after(back, 1)).replicas()).contains(newest);

        MetadataImage trimmed = after(Clusters.inSync(back, "orders", 1, 2, newest, 3), 1);

        assertThat(orders(trimmed).replicas()).containsExactly(1, 2, 3);
        assertThat(orders(trimmed).isr()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void theReturnedCopyGoesWhenItDoesNotCatchUp() {
        MetadataImage healing = after(Clusters.fenced(orders(5), 3), HEAL_AFTER_MS);
        int newest = orders(healing).addingReplicas().get(0);
        MetadataImage back = Clusters.unfenced(Clusters.inSync(healing, "orders", 1, 2, newest), 3);

        MetadataImage trimmed = after(back, HEAL_AFTER_MS + 1);

        assertThat(orders(trimmed).replicas()).containsExactly(1, 2, newest);
    }

    @Test
    void unobservedTimeDoesNotCount() {
        MetadataImage gone = Clusters.fenced(orders(5), 3);
        look(gone);
        nowMs += 100 * HEAL_AFTER_MS;

        assertThat(look(gone)).isEmpty();
    }

    @Test
    void nothingIsHealedWhileHalfOfTheBrokersAreGone() {
        MetadataImage gone = Clusters.fenced(orders(4), 2, 3);

        assertThat(after(gone, 10 * HEAL_AFTER_MS)).isEqualTo(gone);
    }

    @Test
    void anOperatorIsToldWhomHealingWaitsFor() {
        MetadataImage gone = Clusters.fenced(orders(4), 2, 3);

        after(gone, 59_000);
        assertThat(healer.status().unmet()).isEmpty();
        after(gone, 1_000);

        assertThat(healer.status().unmet()).singleElement().asString().contains("[2, 3]", "ottla cluster decommission");
        look(orders(4));
        assertThat(healer.status().unmet()).isEmpty();
    }

    @Test
    void brokersThatWereReplacedLongAgoDoNotStopHealingWhenTheControllerMoves() {
        MetadataImage image = orders(3);
        for (int old = 1; old <= 3; old++) {
            int fresh = 3 + old;
            healer = newController();
            image = MetadataReplay.replay(
                    Clusters.fenced(image, old),
                    List.of(Clusters.registered(fresh), new MetadataEvent.BrokerUnfenced(fresh)));

            image = after(image, HEAL_AFTER_MS);

            assertThat(orders(image).addingReplicas())
                    .as("in the place of " + old)
                    .containsExactly(fresh);
            List<Integer> live = IntStream.rangeClosed(old + 1, fresh).boxed().toList();
            image = Clusters.inSync(image, "orders", live.toArray(new Integer[0]));
        }
        assertThat(orders(image).isr()).containsExactlyInAnyOrder(4, 5, 6);
    }

    @Test
    void aBrokerThatIsOpeningItsLogsIsNotGone() {
        MetadataImage starting = Clusters.fenced(orders(5), 3);
        after(starting, HEAL_AFTER_MS - 1_000);

        answering = Set.of(1, 2, 3, 4, 5);
        assertThat(after(starting, 10 * HEAL_AFTER_MS)).isEqualTo(starting);

        answering = Set.of(1, 2, 4, 5);
        assertThat(orders(after(starting, HEAL_AFTER_MS)).isReassigning()).isTrue();
    }

    @Test
    void aBrokerThatNeverOpensItsLogsIsGoneAtLast() {
        MetadataImage starting = Clusters.fenced(orders(5), 3);
        answering = Set.of(1, 2, 3, 4, 5);

        MetadataImage healing = after(starting, AbsenceBook.LONGEST_START_MS + HEAL_AFTER_MS);

        assertThat(orders(healing).isReassigning()).isTrue();
    }

    @Test
    void nothingIsHealedWhereThatIsTurnedOff() {
        healer = new Healer(0);
        MetadataImage gone = Clusters.fenced(orders(5), 3);

        assertThat(after(gone, 10 * HEAL_AFTER_MS)).isEqualTo(gone);
    }

    @Test
    void aPartitionWithoutLeaderIsLeftAlone() {
        MetadataImage image = Clusters.with(Clusters.of(5), "orders", 1, List.of(List.of(3)));
        MetadataImage gone = Clusters.fenced(image, 3);

        assertThat(after(gone, 2 * HEAL_AFTER_MS)).isEqualTo(gone);
    }

    @Test
    void aTopicOfASmallClusterGetsItsCopiesAsBrokersJoin() {
        MetadataImage one = Clusters.with(Clusters.of(1), "orders", 3, List.of(List.of(1)));
        MetadataImage three = one;
        for (int id = 2; id <= 3; id++) {
            three = MetadataReplay.replay(
                    three, List.of(Clusters.registered(id), new MetadataEvent.BrokerUnfenced(id)));
        }

        PartitionImage growing = orders(after(three, 1));

        assertThat(growing.replicas()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(growing.addingReplicas()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void copiesAreCreatedInAnotherRack() {
        MetadataImage image = MetadataImage.EMPTY;
        for (int id = 1; id <= 6; id++) {
            image = MetadataReplay.replay(
                    image,
                    List.of(
                            Clusters.registered(id, Optional.of(id == 6 ? "b" : "a")),
                            new MetadataEvent.BrokerUnfenced(id)));
        }
        MetadataImage gone = Clusters.fenced(Clusters.with(image, "orders", 2, List.of(List.of(1, 2))), 2);

        assertThat(orders(after(gone, HEAL_AFTER_MS)).addingReplicas()).containsExactly(6);
    }

    @Test
    void aDrainedBrokerLosesItsReplicasOnceOthersHaveThem() {
        MetadataImage drained = Clusters.configured(orders(4), "ottla.decommission.brokers", "1");

        MetadataImage moving = after(drained, 1);
        assertThat(orders(moving).replicas()).containsExactly(1, 2, 3, 4);
        MetadataImage moved = after(Clusters.inSync(moving, "orders", 1, 2, 3, 4), 1);

        assertThat(orders(moved).replicas()).containsExactly(2, 3, 4);
        assertThat(orders(moved).leader()).isEqualTo(2);
        assertThat(Clusters.topic(moved, "orders").replicationFactor()).isEqualTo(3);
    }

    @Test
    void aDrainedBrokerGivesItsReplicasUpWhereNobodyCanTakeThem() {
        MetadataImage drained = Clusters.configured(orders(3), "ottla.decommission.brokers", "3");

        assertThat(orders(after(drained, 1)).replicas()).containsExactly(1, 2);
    }

    @Test
    void theOnlyCopyStaysOnADrainedBroker() {
        MetadataImage image = Clusters.with(Clusters.of(1), "orders", 1, List.of(List.of(1)));
        MetadataImage drained = Clusters.configured(image, "ottla.decommission.brokers", "1");

        assertThat(after(drained, 1)).isEqualTo(drained);
    }

    @Test
    void theReplicasOfABrokerThatWasUnregisteredAreReplacedWithoutWaiting() {
        MetadataImage fenced = Clusters.fenced(orders(4), 3);
        MetadataImage without = MetadataReplay.replay(
                fenced,
                new BrokerDecisions(PartitionRules.DEFAULT)
                        .unregister(fenced, 3)
                        .events());

        MetadataImage healing = after(without, 1);
        assertThat(orders(healing).addingReplicas()).containsExactly(4);
        MetadataImage healed = after(Clusters.inSync(healing, "orders", 1, 2, 4), 1);

        assertThat(orders(healed).replicas()).containsExactly(1, 2, 4);
    }

    @Test
    void onlySoManyPartitionsAreHealedAtOnce() {
        MetadataImage gone = Clusters.fenced(many(5, 3 * HealingGoal.MAX_AT_ONCE), 3);

        MetadataImage healing = after(gone, HEAL_AFTER_MS);

        assertThat(Clusters.topic(healing, "orders").partitions())
                .filteredOn(PartitionImage::isReassigning)
                .hasSize(HealingGoal.MAX_AT_ONCE);
    }

    @Test
    void aBrokerThatDiesBeforeItHasItsCopiesIsGivenUpHoweverManyThereAre() {
        MetadataImage gone = Clusters.fenced(many(7, 3 * HealingGoal.MAX_AT_ONCE), 3);
        MetadataImage healing = after(gone, HEAL_AFTER_MS);
        int dead = Clusters.topic(healing, "orders").partitions().stream()
                .filter(PartitionImage::isReassigning)
                .findFirst()
                .orElseThrow()
                .addingReplicas()
                .get(0);

        MetadataImage without = after(Clusters.fenced(healing, dead), HEAL_AFTER_MS);

        assertThat(Clusters.topic(without, "orders").partitions())
                .noneMatch(partition -> partition.addingReplicas().contains(dead));
    }

    @Test
    void movesOfAnOperatorDoNotHoldHealingUp() {
        MetadataImage image = Clusters.with(many(6, HealingGoal.MAX_AT_ONCE), "calm", 2, List.of(List.of(4, 6)));
        MetadataImage moving = image;
        for (int partition = 0; partition < HealingGoal.MAX_AT_ONCE; partition++) {
            moving = reassigned(moving, partition, 1, 2, 5);
        }

        MetadataImage healing = after(Clusters.fenced(moving, 6), HEAL_AFTER_MS);

        assertThat(Clusters.partition(healing, "calm", 0).isReassigning()).isTrue();
    }

    @Test
    void aMoveKeepsWhatItHasReachedWhenOneOfItsTargetsDies() {
        MetadataImage moving = reassigned(orders(7), 0, 4, 5, 6);
        MetadataImage reached = Clusters.inSync(moving, "orders", 1, 2, 3, 4, 5);

        MetadataImage done = after(Clusters.fenced(reached, 6), HEAL_AFTER_MS);

        assertThat(orders(done).isReassigning()).isFalse();
        assertThat(orders(done).replicas()).containsExactly(4, 5, 1);
        assertThat(orders(done).isr()).containsExactlyInAnyOrder(4, 5, 1);
    }

    @Test
    void aMoveEndsAlsoWhenABrokerDiesThatWasToKeepItsCopy() {
        MetadataImage moving = reassigned(orders(5), 0, 1, 2, 4);

        MetadataImage around = after(Clusters.fenced(moving, 2), HEAL_AFTER_MS);
        assertThat(orders(around).replicas()).containsExactly(1, 4, 3, 2);
        assertThat(orders(around).removingReplicas()).containsExactly(2);

        assertThat(orders(Clusters.inSync(around, "orders", 1, 3, 4)).replicas())
                .containsExactly(1, 4, 3);
    }

    @Test
    void aDrainedBrokerKeepsItsCopyWhileTheOneThatCanTakeItIsAway() {
        MetadataImage drained = Clusters.configured(orders(4), "ottla.decommission.brokers", "3");
        MetadataImage restarting = Clusters.fenced(drained, 4);

        assertThat(after(restarting, 10 * HEAL_AFTER_MS)).isEqualTo(restarting);
        assertThat(healer.status().decommissions())
                .singleElement()
                .asString()
                .contains("stuck", "orders-0: start brokers [4]");

        assertThat(orders(after(Clusters.unfenced(restarting, 4), 1)).addingReplicas())
                .containsExactly(4);
    }

    @Test
    void whatIsWellCausesNoEvents() {
        MetadataImage well = orders(5);

        assertThat(after(well, 2 * HEAL_AFTER_MS)).isEqualTo(well);
    }

    @Test
    void aSlowIncreaseOfTheReplicationFactorDelaysNeitherHealingNorDecommission() {
        MetadataImage growing = Clusters.with(many(6, HealingGoal.MAX_AT_ONCE), "calm", 2, List.of(List.of(4, 3)));
        for (int partition = 0; partition < HealingGoal.MAX_AT_ONCE; partition++) {
            growing = reassigned(growing, partition, 1, 2, 3, 5);
        }

        MetadataImage draining = after(Clusters.configured(growing, DrainedBrokers.SETTING, "3"), 1);
        MetadataImage healing = after(Clusters.fenced(growing, 3), HEAL_AFTER_MS);

        assertThat(Clusters.partition(draining, "calm", 0).isReassigning()).isTrue();
        assertThat(Clusters.partition(healing, "calm", 0).isReassigning()).isTrue();
    }

    /** Three copies on brokers 1 to 3 of so many. */
    private static MetadataImage orders(int brokers) {
        return Clusters.with(Clusters.of(brokers), "orders", 3, List.of(List.of(1, 2, 3)));
    }

    /** So many partitions on brokers 1 to 3 of so many. */
    private static MetadataImage many(int brokers, int partitions) {
        List<List<Integer>> assignments = IntStream.range(0, partitions)
                .mapToObj(unused -> List.of(1, 2, 3))
                .toList();
        return Clusters.with(Clusters.of(brokers), "orders", 3, assignments);
    }

    /** The image after an operator has begun to move a partition. */
    private static MetadataImage reassigned(MetadataImage image, int partition, Integer... target) {
        Reassignment wanted = new Reassignment(new PartitionName("orders", partition), Optional.of(List.of(target)));
        return MetadataReplay.replay(
                image,
                new ReassignmentDecisions(PartitionRules.DEFAULT, new BrokerLoads())
                        .reassign(image, wanted, true)
                        .events());
    }

    private static PartitionImage orders(MetadataImage image) {
        return Clusters.partition(image, "orders", 0);
    }

    private List<MetadataEvent> look(MetadataImage image) {
        return healer.tend(image, answering, nowMs);
    }

    /** The image after the controller has watched for so long, in small steps, up to the first thing it does. */
    private MetadataImage after(MetadataImage image, long durationMs) {
        long endMs = nowMs + durationMs;
        List<MetadataEvent> events = look(image);
        while (events.isEmpty() && nowMs < endMs) {
            nowMs = Math.min(endMs, nowMs + 1_000);
            events = look(image);
        }
        return MetadataReplay.replay(image, events);
    }

    private static Healer newController() {
        return new Healer(HEAL_AFTER_MS);
    }
}
