package io.ottla.coordinators.group.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of one group. The last commit of the log counts, also where one in a transaction takes effect later than one
 * that came after it.
 */
final class GroupOffsets {
    /** About what an offset takes on the heap beside its metadata. */
    private static final int OFFSET_BYTES = 250;

    private final Map<TopicPartition, Ordered> committed = new HashMap<>();

    /** By producer: what it committed in its open transaction. */
    private final Map<Long, Map<TopicPartition, Ordered>> pending = new HashMap<>();

    private long commits;
    private long heapBytes;

    /** An offset and its place in the order of commits. */
    private record Ordered(CommittedOffset offset, long order) {}

    void put(TopicPartition partition, CommittedOffset offset) {
        put(committed, partition, new Ordered(offset, commits++));
    }

    void remove(TopicPartition partition) {
        heapBytes -= bytes(committed.remove(partition));
        pending.values().forEach(offsets -> heapBytes -= bytes(offsets.remove(partition)));
        pending.values().removeIf(Map::isEmpty);
    }

    boolean isEmpty() {
        return committed.isEmpty() && pending.isEmpty();
    }

    void putPending(long producerId, TopicPartition partition, CommittedOffset offset) {
        put(pending.computeIfAbsent(producerId, unused -> new HashMap<>()), partition, new Ordered(offset, commits++));
    }

    /** The transaction of a producer has ended: its offsets count from now on, or are forgotten. */
    void end(long producerId, boolean commit) {
        Map<TopicPartition, Ordered> offsets = pending.remove(producerId);
        if (offsets != null) {
            offsets.forEach((partition, offset) -> {
                heapBytes -= bytes(offset);
                Ordered before = committed.get(partition);
                if (commit && (before == null || before.order() < offset.order())) {
                    put(committed, partition, offset);
                }
            });
        }
    }

    private void put(Map<TopicPartition, Ordered> offsets, TopicPartition partition, Ordered offset) {
        heapBytes += bytes(offset) - bytes(offsets.put(partition, offset));
    }

    long heapBytes() {
        return heapBytes;
    }

    /** What committing this adds. Metadata that grows a little counts as nothing, so that a full node takes ordinary commits. */
    long growth(OffsetToCommit offset) {
        long more = OFFSET_BYTES + offset.metadata().length() - bytes(committed.get(offset.partition()));
        return more < OFFSET_BYTES ? 0 : more;
    }

    private static long bytes(@Nullable Ordered known) {
        return known == null ? 0 : OFFSET_BYTES + known.offset().metadata().length();
    }

    /** Those of the partitions whose offset an open transaction may change; all such partitions without a choice. */
    Set<TopicPartition> unstable(Optional<List<TopicPartition>> partitions) {
        Set<TopicPartition> all = pending.values().stream()
                .flatMap(offsets -> offsets.keySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
        partitions.ifPresent(all::retainAll);
        return all;
    }

    /** The committed offsets of such partitions; of all that have one without a choice. */
    Map<TopicPartition, CommittedOffset> find(
            Optional<List<TopicPartition>> partitions, BiPredicate<TopicPartition, CommittedOffset> condition) {
        Map<TopicPartition, CommittedOffset> found = new LinkedHashMap<>();
        for (TopicPartition partition : partitions.orElseGet(() -> List.copyOf(committed.keySet()))) {
            Ordered known = committed.get(partition);
            if (known != null && condition.test(partition, known.offset())) {
                found.put(partition, known.offset());
            }
        }
        return found;
    }

    /** The partitions of which an offset is known, be it committed or in an open transaction. */
    Set<TopicPartition> partitions() {
        Set<TopicPartition> all = unstable(Optional.empty());
        all.addAll(committed.keySet());
        return all;
    }

    /** The partitions of which every offset is such, the committed one and those in open transactions: forgetting takes all of them. */
    List<TopicPartition> which(BiPredicate<TopicPartition, CommittedOffset> condition) {
        Set<TopicPartition> found = partitions();
        removeUnless(condition, committed, found);
        pending.values().forEach(offsets -> removeUnless(condition, offsets, found));
        return List.copyOf(found);
    }

    private static void removeUnless(
            BiPredicate<TopicPartition, CommittedOffset> condition,
            Map<TopicPartition, Ordered> offsets,
            Set<TopicPartition> found) {
        offsets.forEach((partition, known) -> {
            if (!condition.test(partition, known.offset())) {
                found.remove(partition);
            }
        });
    }
}
