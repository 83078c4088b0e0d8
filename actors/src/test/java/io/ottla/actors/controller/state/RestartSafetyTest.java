package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.PartitionName;
import io.ottla.actors.controller.Controller.Reassignment;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.RestartSafety;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class RestartSafetyTest {
    private static final List<Integer> THREE = List.of(1, 2, 3);
    private static final List<Integer> FIVE = List.of(1, 2, 3, 4, 5);

    private final MetadataImage healthy = Clusters.of(5);

    /** One or two voters lose their majority too, but waiting would not help them. */
    @Test
    void aVoterMayStopWhileAllOthersAreUp() {
        for (int voters = 1; voters <= FIVE.size(); voters++) {
            assertThat(mustWait(healthy, FIVE.subList(0, voters))).isFalse();
        }
    }

    @Test
    void oneOfThreeVotersWaitsWhileAnotherIsFencedLeavingOrUnregistered() {
        MetadataImage leaving = MetadataReplay.replay(healthy, new MetadataEvent.BrokerInControlledShutdown(2));

        assertThat(mustWait(Clusters.fenced(healthy, 2), THREE)).isTrue();
        assertThat(mustWait(leaving, THREE)).isTrue();
        assertThat(mustWait(Clusters.of(2), THREE)).isTrue();
    }

    @Test
    void aVoterWaitsUnlessMoreThanHalfRemain() {
        assertThat(mustWait(Clusters.fenced(healthy, 2), FIVE)).isFalse();
        assertThat(mustWait(Clusters.fenced(healthy, 2, 3), FIVE)).isTrue();
        assertThat(mustWait(Clusters.fenced(healthy, 2), List.of(1, 2, 3, 4))).isTrue();
    }

    @Test
    void brokersThatAreNotVotersDoNotCount() {
        assertThat(mustWait(Clusters.fenced(healthy, 4, 5), THREE)).isFalse();
        assertThat(mustWait(Clusters.fenced(healthy, 4, 5), List.of(3, 4, 5))).isFalse();
    }

    @Test
    void theOnlyReplicaWaitsForCopiesThatAMoveIsMakingOnLiveBrokers() {
        MetadataImage alone = Clusters.with(healthy, "orders", 1, List.of(List.of(1)));
        Reassignment toThree = new Reassignment(new PartitionName("orders", 0), Optional.of(THREE));
        MetadataImage moving = MetadataReplay.replay(
                alone,
                new ReassignmentDecisions(PartitionRules.DEFAULT, new BrokerLoads())
                        .reassign(alone, toThree, true)
                        .events());

        assertThat(dependingOnFirst(alone)).isEmpty();
        assertThat(dependingOnFirst(moving)).containsExactly(new TopicPartition("orders", 0));
        assertThat(dependingOnFirst(Clusters.fenced(moving, 2, 3))).isEmpty();
        assertThat(dependingOnFirst(Clusters.inSync(moving, "orders", 1, 2, 3))).isEmpty();
    }

    @Test
    void aBrokerHasGivenWayOnceOthersDoAllThatTheyCanOfItsWork() {
        MetadataImage leading = Clusters.with(healthy, "orders", 1, List.of(THREE));
        MetadataImage outOfSync = Clusters.inSync(leading, "orders", 1, 3);

        assertThat(RestartSafety.hasGivenWay(leading, 1)).isFalse();
        assertThat(RestartSafety.hasGivenWay(leading, 2)).isFalse();
        assertThat(RestartSafety.hasGivenWay(leading, 4)).isFalse();
        assertThat(RestartSafety.hasGivenWay(outOfSync, 2)).isTrue();
        MetadataImage lastInSync =
                Clusters.inSync(Clusters.with(outOfSync, "last", 2, List.of(List.of(2, 3))), "last", 2);
        assertThat(RestartSafety.hasGivenWay(lastInSync, 2)).isFalse();
        assertThat(RestartSafety.hasGivenWay(Clusters.with(outOfSync, "sole", 2, List.of(List.of(2))), 2))
                .isTrue();
        assertThat(RestartSafety.hasGivenWay(Clusters.with(outOfSync, "shared", 2, List.of(List.of(2, 3))), 2))
                .isFalse();
    }

    private static List<TopicPartition> dependingOnFirst(MetadataImage image) {
        return RestartSafety.dependingOn(image, 1, topic -> 2);
    }

    private static boolean mustWait(MetadataImage image, List<Integer> voters) {
        return RestartSafety.quorumDependsOn(image, 1, voters, List.of());
    }
}
