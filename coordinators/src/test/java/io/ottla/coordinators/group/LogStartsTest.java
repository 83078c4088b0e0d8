package io.ottla.coordinators.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LogStartsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final MetadataCache metadata = new MetadataCache();
    private final HeapAccount heap = new HeapAccount(1L << 30);
    private final Queue<Runnable> due = new ArrayDeque<>();
    private final LogStarts starts = new LogStarts(
            metadata, heap, (leader, partitions) -> CompletableFuture.completedFuture(Map.of(ORDERS, 7L)), due::add);

    @Test
    void aStartHoldsForOneTopicIdAndOneLeaderEpoch() {
        Uuid id = create();
        assertThat(starts.logStart(ORDERS)).isEmpty();
        assertThat(starts.logStart(ORDERS)).isEmpty();
        assertThat(due).hasSize(1);
        due.remove().run();
        assertThat(starts.logStart(ORDERS)).hasValue(7);

        apply(new MetadataEvent.LeaderEpochRaised(id, List.of(0), 3));
        assertThat(starts.logStart(ORDERS)).isEmpty();
        due.remove().run();
        assertThat(starts.logStart(ORDERS)).hasValue(7);

        apply(new MetadataEvent.TopicDeleted(id));
        apply(new MetadataEvent.LeaderEpochRaised(create(), List.of(0), 3));
        assertThat(starts.logStart(ORDERS)).isEmpty();
    }

    @Test
    void olderOffsetsGoBeforeTheNodeWarns() {
        Holder user = new Holder(HeapShare.GROUPS, "alice");
        heap.tally().add(user, heap.heapBytes() * 6 / 16);
        assertThat(starts.mayStay()).isTrue();

        heap.tally().add(user, heap.heapBytes() / 16);

        assertThat(starts.mayStay()).isFalse();
        assertThat(heap.isCrowded()).isFalse();
    }

    private Uuid create() {
        Uuid id = Uuid.randomUuid();
        apply(new MetadataEvent.TopicCreated(ORDERS.topic(), id, 1, List.of(List.of(1))));
        return id;
    }

    private void apply(MetadataEvent event) {
        metadata.publish(MetadataReplay.replay(metadata.image(), event));
    }
}
