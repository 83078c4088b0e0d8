package io.ottla.coordinators.group;

import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.coordinators.group.state.OlderOffsets;
import io.ottla.limits.heap.HeapAccount;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * Where the logs begin in which this node's groups have offsets beyond their retention. A question is answered from memory, and has the
 * leader asked for the next one. A log's start only rises, so an old answer expires no offset early. It holds at most an entry for each
 * partition of the cluster. Thread-safe.
 */
public final class LogStarts implements OlderOffsets {
    private final MetadataCache metadata;
    private final HeapAccount heap;
    private final Leaders leaders;
    private final Executor soon;
    private final Map<TopicIdPartition, Start> known = new ConcurrentHashMap<>();
    private final Set<TopicPartition> wanted = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean due = new AtomicBoolean();

    /** Asks a node where the logs begin that it leads. */
    public interface Leaders
            extends BiFunction<Integer, Set<TopicPartition>, CompletionStage<Map<TopicPartition, Long>>> {}

    /** It holds for one leader epoch, because an unclean leader's log may begin earlier. */
    private record Start(long offset, int leaderEpoch) {}

    /** {@code soon} runs a task after a pause, in which the questions of one expiry collect. */
    public LogStarts(MetadataCache metadata, HeapAccount heap, Leaders leaders, Executor soon) {
        this.metadata = metadata;
        this.heap = heap;
        this.leaders = leaders;
        this.soon = soon;
    }

    @Override
    public boolean mayStay() {
        return heap.pressure() == 0;
    }

    @Override
    public OptionalLong logStart(TopicPartition partition) {
        Optional<TopicImage> topic = metadata.image().topics().topic(partition.topic());
        Optional<PartitionImage> present = topic.flatMap(found -> found.partition(partition.partition()));
        if (present.isEmpty()) {
            return OptionalLong.empty();
        }
        wanted.add(partition);
        if (due.compareAndSet(false, true)) {
            soon.execute(this::ask);
        }
        Start start = known.get(new TopicIdPartition(topic.orElseThrow().id(), partition));
        return start != null && start.leaderEpoch() == present.get().leaderEpoch()
                ? OptionalLong.of(start.offset())
                : OptionalLong.empty();
    }

    private void ask() {
        due.set(false);
        var topics = metadata.image().topics();
        known.keySet().removeIf(one -> topics.topic(one.topicId()).isEmpty());
        Map<Integer, Set<TopicPartition>> byLeader = new HashMap<>();
        for (TopicPartition partition : Set.copyOf(wanted)) {
            wanted.remove(partition);
            topics.topic(partition.topic())
                    .flatMap(topic -> topic.partition(partition.partition()))
                    .filter(PartitionImage::hasLeader)
                    .ifPresent(found -> byLeader.computeIfAbsent(found.leader(), _ -> new HashSet<>())
                            .add(partition));
        }
        byLeader.forEach((leader, partitions) -> {
            // Without an answer the offsets stay, and the next expiry asks again.
            var _ = leaders.apply(leader, partitions)
                    .thenAccept(starts -> starts.forEach((partition, offset) ->
                            topics.topic(partition.topic()).ifPresent(topic -> note(topic, partition, offset))));
        });
    }

    private void note(TopicImage topic, TopicPartition partition, long offset) {
        topic.partition(partition.partition())
                .ifPresent(asked ->
                        known.put(new TopicIdPartition(topic.id(), partition), new Start(offset, asked.leaderEpoch())));
    }
}
