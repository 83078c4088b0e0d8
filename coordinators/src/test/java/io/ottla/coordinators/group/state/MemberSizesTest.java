package io.ottla.coordinators.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.ConsumerRecord;
import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.share.StatePartitions;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberSizesTest {
    private final MemberSizes sizes = new MemberSizes();

    @Test
    void aShareGroupPaysForTheStatesOfItsPartitionsBeforeTheyExistAndUntilTheyAreGone() {
        assertThat(sizes.growth(List.of(states(200)))).isEqualTo(300_000);

        sizes.replay(states(200));
        assertThat(sizes.growth(List.of(states(201)))).isEqualTo(1_500);

        sizes.replay(new ShareRecord.States("workers", Optional.empty()));
        assertThat(sizes.bytes()).isZero();
    }

    @Test
    void aConsumerPaysForEachPartitionOfItsTarget() {
        PartitionSet target =
                TestGroup.partitions("orders", IntStream.range(0, 2_000).toArray());

        assertThat(sizes.growth(List.of(new ConsumerRecord.MemberTargeted("billing", "one", target))))
                .isGreaterThan(300_000);
    }

    private static CoordinatorRecord states(int count) {
        PartitionSet partitions =
                TestGroup.partitions("jobs", IntStream.range(0, count).toArray());
        return new ShareRecord.States(
                "workers",
                Optional.of(new StatePartitions(partitions, PartitionSet.EMPTY, Set.of(), Map.of(), Map.of())));
    }
}
