package io.ottla.coordinators.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ShardMemoryTest {
    private static final long MIB = 1 << 20;
    private static final Holder ALICE = new Holder(HeapShare.GROUPS, "User:alice");

    /** Node 1 leads three partitions. It follows node 2 in two, and node 3 in one. */
    private static final MetadataImage IMAGE = MetadataReplay.replay(
            MetadataImage.EMPTY,
            List.of(new MetadataEvent.TopicCreated(
                    "offsets",
                    Uuid.randomUuid(),
                    7,
                    List.of(
                            List.of(1, 2),
                            List.of(1, 3),
                            List.of(1, 2),
                            List.of(2, 1),
                            List.of(2, 1),
                            List.of(3, 1),
                            List.of(3, 2, 1)))));

    private final HeapAccount heap = new HeapAccount(1_024 * MIB);
    private final List<Integer> unloaded = new ArrayList<>();
    private final ShardMemory memory =
            new ShardMemory(heap, 1, () -> IMAGE.topics().topic("offsets"), unloaded::add);

    @Test
    void reservesMedianShardsForTheWorstFailoverUntilItHasHappened() {
        memory.begin(0).add(ALICE, 10 * MIB);
        memory.begin(1).add(ALICE, 11 * MIB);
        memory.begin(2).add(ALICE, 300 * MIB);
        heap.tend();
        assertThat(heap.used(HeapShare.FAILOVER)).isEqualTo(22 * MIB);

        memory.begin(3).add(ALICE, 10 * MIB);
        memory.begin(4).add(ALICE, 10 * MIB);
        assertThat(heap.used(HeapShare.FAILOVER)).as("no shard counts twice").isZero();
        assertThat(memory.exceedsReserve()).isFalse();

        memory.begin(5);
        assertThat(memory.exceedsReserve()).isTrue();

        memory.close();
        assertThat(heap.used(HeapShare.GROUPS)).isZero();
    }

    @Test
    void unloadsItsLargestShardOnlyWhenTheHeapIsOverrun() {
        memory.begin(0).add(ALICE, 100 * MIB);
        memory.begin(1).add(ALICE, 700 * MIB);
        heap.tend();
        assertThat(unloaded).isEmpty();

        heap.add(new Holder(HeapShare.PARTITIONS, "others"), 20 * MIB);
        heap.tend();

        assertThat(unloaded).containsExactly(1);
    }
}
