package io.ottla.mirror.flow;

import io.ottla.mirror.job.EpochEnd;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Lowers a group's offset to the end of its leader epoch (KIP-320). After the source has lost records, the offsets beyond that
 * end belong to new records, which the group has not read.
 */
final class EpochEnds {
    private static final int MAX_ENDS = 10_000;

    private final Cluster source;
    private final Map<TopicPartition, Optional<Integer>> current = new HashMap<>();
    private final Set<TopicPartition> unanswered = new HashSet<>();
    private final Map<Key, Long> ends = new HashMap<>();
    private Map<String, String> ids = Map.of();
    private @Nullable Consumer<byte[], byte[]> consumer;

    /** An epoch's end can change with each later epoch. */
    private record Key(TopicPartition partition, int epoch, int currentEpoch) {}

    EpochEnds(Cluster source) {
        this.source = source;
    }

    /** Forgets the current epochs. */
    void newRound(Map<String, String> topicIds) {
        current.clear();
        unanswered.clear();
        // A recreated topic has the same epochs with other ends.
        if (ends.size() > MAX_ENDS || !topicIds.entrySet().containsAll(ids.entrySet())) {
            ends.clear();
        }
        ids = topicIds;
    }

    /** The offsets from which a consumer would read on. A partition whose leader does not answer is left out. */
    Map<TopicPartition, Long> lower(Map<TopicPartition, OffsetAndMetadata> offsets) {
        List<TopicPartition> unasked = offsets.entrySet().stream()
                .filter(entry -> entry.getValue().leaderEpoch().isPresent())
                .map(Map.Entry::getKey)
                .filter(partition -> !current.containsKey(partition) && !unanswered.contains(partition))
                .toList();
        source.ends(unasked, IsolationLevel.READ_UNCOMMITTED)
                .forEach((partition, end) -> current.put(partition, end.leaderEpoch()));
        unasked.stream().filter(partition -> !current.containsKey(partition)).forEach(unanswered::add);
        Map<TopicPartition, Long> lowered = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            int epoch = offset.leaderEpoch().orElse(Integer.MAX_VALUE);
            int now = current.getOrDefault(partition, Optional.empty()).orElse(-1);
            if (epoch < now) {
                lowered.put(
                        partition,
                        Math.min(offset.offset(), ends.computeIfAbsent(new Key(partition, epoch, now), this::end)));
            } else if (offset.leaderEpoch().isEmpty() || !unanswered.contains(partition)) {
                lowered.put(partition, offset.offset());
            }
        });
        return lowered;
    }

    private long end(Key key) {
        if (consumer == null) {
            consumer = source.consumer(Map.of("auto.offset.reset", "none"));
        }
        return EpochEnd.of(consumer, key.partition(), key.epoch())
                .map(OffsetAndMetadata::offset)
                .orElse(Long.MAX_VALUE);
    }
}
