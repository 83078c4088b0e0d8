package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.PartitionName;
import io.ottla.actors.controller.Controller.PartitionResult;
import io.ottla.actors.controller.Controller.Reassignment;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How many copies a partition is to have is what an operator gave it, whatever its topic and healing made of the others. */
class CopiesTest {
    @Test
    void theCopyThatHealingMadeInThePlaceOfADeadOneDoesNotCount() {
        MetadataImage healed = topic(List.of(List.of(1, 2, 3, 4), List.of(1, 2, 3, 4)));

        Decision<PartitionResult> decision = reassign(healed, Optional.of(List.of(1, 2, 4)), false);

        assertThat(decision.answer().error()).isEqualTo(Errors.NONE);
        MetadataImage after = MetadataReplay.replay(healed, decision.events());
        assertThat(Clusters.topic(after, "orders").replicationFactor()).isEqualTo(3);
    }

    @Test
    void aPartitionThatIsGivenFewerCopiesKeepsThemAndTheTopicFollowsWhenAllHaveAsMany() {
        MetadataImage image = topic(List.of(List.of(1, 2, 3), List.of(1, 2, 3)));

        MetadataImage first = applied(image, 0, Optional.of(List.of(1, 2)));
        assertThat(Clusters.topic(first, "orders").replicationFactor()).isEqualTo(3);
        assertThat(upkeep(first)).isEmpty();

        MetadataImage both = applied(first, 1, Optional.of(List.of(2, 3)));
        assertThat(Clusters.topic(both, "orders").replicationFactor()).isEqualTo(2);
        assertThat(upkeep(both)).isEmpty();
    }

    @Test
    void moreCopiesThatAreCancelledAreNotMade() {
        MetadataImage image = topic(List.of(List.of(1, 2, 3), List.of(1, 2, 3)));
        MetadataImage raised = applied(image, 0, Optional.of(List.of(1, 2, 3, 4)));
        assertThat(upkeep(raised)).isEmpty();

        MetadataImage cancelled = applied(raised, 0, Optional.empty());

        assertThat(Clusters.partition(cancelled, "orders", 0).replicas()).containsExactly(1, 2, 3);
        assertThat(upkeep(cancelled)).isEmpty();
    }

    @Test
    void theOnlyPartitionOfATopicSpeaksForItAlsoWhenItsMoveIsCancelled() {
        MetadataImage image = topic(List.of(List.of(1, 2, 3)));
        MetadataImage raised = applied(image, 0, Optional.of(List.of(1, 2, 3, 4)));
        assertThat(Clusters.topic(raised, "orders").replicationFactor()).isEqualTo(4);

        MetadataImage cancelled = applied(raised, 0, Optional.empty());

        assertThat(Clusters.topic(cancelled, "orders").replicationFactor()).isEqualTo(3);
        assertThat(upkeep(cancelled)).isEmpty();
    }

    @ParameterizedTest(name = "{0} partitions")
    @ValueSource(ints = {1, 2})
    void cancellingAMoveAfterHealingDoesNotCountTheDeadReplica(int partitions) {
        MetadataImage two = Clusters.with(Clusters.of(5), "orders", 2, Collections.nCopies(partitions, List.of(1, 2)));
        MetadataImage three = Clusters.inSync(applied(two, 0, Optional.of(List.of(1, 2, 3))), "orders", 1, 2, 3);
        MetadataImage lost = Clusters.fenced(three, 3);
        Healer healer = new Healer(1);
        healer.tend(lost, Set.of(), 0);
        MetadataImage healing = MetadataReplay.replay(lost, healer.tend(lost, Set.of(), 1));
        MetadataImage healed = Clusters.inSync(healing, "orders", 1, 2, 4);
        assertThat(Clusters.partition(healed, "orders", 0).replicas()).containsExactly(1, 2, 3, 4);

        assertThat(wantedAfterCancelledMove(healed, List.of(1, 2, 5))).isEqualTo(3);
    }

    @Test
    void cancellingADecreaseRestoresTheFactorWhileABrokerRestarts() {
        MetadataImage restarting = Clusters.fenced(topic(List.of(List.of(1, 2, 3))), 3);

        assertThat(wantedAfterCancelledMove(restarting, List.of(1, 5))).isEqualTo(3);
    }

    private static int wantedAfterCancelledMove(MetadataImage image, List<Integer> target) {
        MetadataImage cancelled = applied(applied(image, 0, Optional.of(target)), 0, Optional.empty());
        return Clusters.topic(cancelled, "orders").wantedReplicas(Clusters.partition(cancelled, "orders", 0));
    }

    /** A topic that is to have three copies, with these partitions, on five brokers. */
    private static MetadataImage topic(List<List<Integer>> partitions) {
        return Clusters.with(Clusters.of(5), "orders", 3, partitions);
    }

    private static MetadataImage applied(MetadataImage image, int partition, Optional<List<Integer>> target) {
        Reassignment wanted = new Reassignment(new PartitionName("orders", partition), target);
        Decision<PartitionResult> decision =
                new ReassignmentDecisions(PartitionRules.DEFAULT, new BrokerLoads()).reassign(image, wanted, true);
        assertThat(decision.answer().error()).isEqualTo(Errors.NONE);
        return MetadataReplay.replay(image, decision.events());
    }

    private static Decision<PartitionResult> reassign(
            MetadataImage image, Optional<List<Integer>> target, boolean factorMayChange) {
        Reassignment wanted = new Reassignment(new PartitionName("orders", 0), target);
        return new ReassignmentDecisions(PartitionRules.DEFAULT, new BrokerLoads())
                .reassign(image, wanted, factorMayChange);
    }

    /** What the controller would do by itself. */
    private static List<MetadataEvent> upkeep(MetadataImage image) {
        return new Healer(10_000).tend(image, Set.of(), 0);
    }
}
