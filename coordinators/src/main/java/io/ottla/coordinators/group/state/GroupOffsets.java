package io.ottla.coordinators.group.state;

import io.ottla.limits.heap.CompactTable;
import io.ottla.limits.heap.HeapBytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * The committed offsets of one group. The last commit of the log counts, also where one in a transaction takes effect later than one
 * that came after it.
 */
final class GroupOffsets {
    /** An open transaction's table, and its entries in this group and in the shard. */
    private static final int TRANSACTION_BYTES = 400;

    private final CompactTable<OffsetRow> committed = new CompactTable<>();

    /** By producer: what it committed in its open transaction. */
    private final Map<Long, CompactTable<OffsetRow>> pending = new HashMap<>(0);

    private long commits;
    private long rowBytes;

    void put(TopicPartition partition, CommittedOffset offset) {
        put(committed, partition, offset, commits++);
    }

    void remove(TopicPartition partition) {
        tables().forEach(table -> {
            OffsetRow row = table.find(OffsetRow.key(partition));
            if (row != null) {
                rowBytes -= row.heapBytes();
                table.remove(row);
            }
        });
        pending.values().removeIf(table -> table.size() == 0);
    }

    boolean isEmpty() {
        return committed.size() == 0 && pending.isEmpty();
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }

    void putPending(long producerId, TopicPartition partition, CommittedOffset offset) {
        put(pending.computeIfAbsent(producerId, _ -> new CompactTable<>()), partition, offset, commits++);
    }

    /** The transaction of a producer has ended: its offsets count from now on, or are forgotten. */
    void end(long producerId, boolean commit) {
        CompactTable<OffsetRow> offsets = pending.remove(producerId);
        for (OffsetRow row : offsets == null ? List.<OffsetRow>of() : offsets.all()) {
            rowBytes -= row.heapBytes();
            OffsetRow before = committed.find(row);
            if (commit && (before == null || before.order < row.order)) {
                put(committed, row.partition(), row.committed(), row.order);
            }
        }
    }

    private void put(CompactTable<OffsetRow> table, TopicPartition partition, CommittedOffset offset, long order) {
        OffsetRow row = table.find(OffsetRow.key(partition));
        if (row == null) {
            row = OffsetRow.of(partition);
            table.add(row);
        } else {
            rowBytes -= row.heapBytes();
        }
        row.set(offset, order);
        rowBytes += row.heapBytes();
    }

    long heapBytes() {
        return rowBytes + (long) TRANSACTION_BYTES * pending.size();
    }

    /** What committing this adds. */
    long growth(OffsetToCommit offset) {
        OffsetRow known = committed.find(OffsetRow.key(offset.partition()));
        long more = OffsetRow.BYTES + HeapBytes.of(offset.metadata()) - (known == null ? 0 : known.heapBytes());
        return Math.max(0, more);
    }

    /** Those of the partitions whose offset an open transaction may change; all such partitions without a choice. */
    Set<TopicPartition> unstable(Optional<List<TopicPartition>> partitions) {
        Set<TopicPartition> all = partitionsOf(pending.values().stream());
        partitions.ifPresent(all::retainAll);
        return all;
    }

    /** The committed offsets of such partitions; of all that have one without a choice. */
    Map<TopicPartition, CommittedOffset> find(
            Optional<List<TopicPartition>> partitions, BiPredicate<TopicPartition, CommittedOffset> condition) {
        Map<TopicPartition, CommittedOffset> found = new LinkedHashMap<>();
        for (TopicPartition partition : partitions.orElseGet(
                () -> committed.all().stream().map(OffsetRow::partition).toList())) {
            OffsetRow known = committed.find(OffsetRow.key(partition));
            CommittedOffset offset = known == null ? null : known.committed();
            if (offset != null && condition.test(partition, offset)) {
                found.put(partition, offset);
            }
        }
        return found;
    }

    /** The partitions of which an offset is known, be it committed or in an open transaction. */
    Set<TopicPartition> partitions() {
        return partitionsOf(tables());
    }

    /** The partitions of which every offset is such, the committed one and those in open transactions: forgetting takes all of them. */
    List<TopicPartition> which(BiPredicate<TopicPartition, CommittedOffset> condition) {
        Set<TopicPartition> found = partitions();
        tables().flatMap(table -> table.all().stream())
                .filter(row -> !condition.test(row.partition(), row.committed()))
                .forEach(row -> found.remove(row.partition()));
        return List.copyOf(found);
    }

    private Stream<CompactTable<OffsetRow>> tables() {
        return Stream.concat(Stream.of(committed), pending.values().stream());
    }

    private static Set<TopicPartition> partitionsOf(Stream<CompactTable<OffsetRow>> tables) {
        return tables.flatMap(table -> table.all().stream())
                .map(OffsetRow::partition)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** A partition's committed offset as one object, because a node may hold millions. */
    private static final class OffsetRow extends CompactTable.Row {
        /** What a row takes with its slots in the table, beside its metadata. */
        static final int BYTES = 104;

        private final String topic;
        private final int partition;
        private long offset;
        private int leaderEpoch;
        private String metadata = "";
        private long commitTimestampMs;
        private long expireTimestampMs;
        private long topicIdHigh;
        private long topicIdLow;

        /** Its place in the order of the group's commits. */
        long order;

        private OffsetRow(String topic, int partition) {
            this.topic = topic;
            this.partition = partition;
        }

        /** A row to search with. */
        static OffsetRow key(TopicPartition partition) {
            return new OffsetRow(partition.topic(), partition.partition());
        }

        /** A row to keep. All rows of a topic share its name. */
        static OffsetRow of(TopicPartition partition) {
            return new OffsetRow(partition.topic().intern(), partition.partition());
        }

        void set(CommittedOffset committed, long inOrder) {
            offset = committed.offset();
            leaderEpoch = committed.leaderEpoch();
            metadata = committed.metadata().isEmpty() ? "" : committed.metadata();
            commitTimestampMs = committed.commitTimestampMs();
            expireTimestampMs = committed.expireTimestampMs();
            topicIdHigh = committed.topicId().getMostSignificantBits();
            topicIdLow = committed.topicId().getLeastSignificantBits();
            order = inOrder;
        }

        TopicPartition partition() {
            return new TopicPartition(topic, partition);
        }

        CommittedOffset committed() {
            return new CommittedOffset(
                    offset,
                    leaderEpoch,
                    metadata,
                    commitTimestampMs,
                    expireTimestampMs,
                    new Uuid(topicIdHigh, topicIdLow));
        }

        long heapBytes() {
            return BYTES + HeapBytes.of(metadata);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof OffsetRow row && row.partition == partition && row.topic.equals(topic);
        }

        @Override
        public int hashCode() {
            return hashOf(((long) topic.hashCode() << Integer.SIZE) + partition);
        }
    }
}
