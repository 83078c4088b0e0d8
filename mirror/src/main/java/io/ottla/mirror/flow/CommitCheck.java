package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * Reads single records of copies as their consumers do. A commit marker that the target has lost leaves no trace in the offsets
 * once an abort marker has taken its place. Partitions and offsets are the target's.
 */
final class CommitCheck implements AutoCloseable {
    private static final int FETCH_BYTES = 8 << 20;

    private final Cluster target;
    private final Duration timeout;
    private final Map<IsolationLevel, Consumer<byte[], byte[]>> consumers = new HashMap<>();

    private final Map<TopicPartition, KafkaException> unreadable = new HashMap<>();

    CommitCheck(Cluster target, Duration timeout) {
        this.target = target;
        this.timeout = timeout;
    }

    /**
     * The partitions whose record at the given offset was aborted or replaced by a marker. A record that has expired, is
     * compacted away, lies behind an open transaction or may not be read counts as committed.
     */
    Set<TopicPartition> lost(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, Long> hidden = missing(IsolationLevel.READ_COMMITTED, stable(offsets));
        Map<TopicPartition, Long> gone = missing(IsolationLevel.READ_UNCOMMITTED, hidden);
        var ends = target.offsets(gone.keySet(), OffsetSpec.latest());
        Set<TopicPartition> lost = new HashSet<>(hidden.keySet());
        gone.forEach((partition, offset) -> {
            // Compaction never removes the last offset.
            if (result(requireNonNull(ends.get(partition))) > offset + 1) {
                lost.remove(partition);
            }
        });
        return lost;
    }

    /** Whether committed readers find no record at an offset that has not expired. */
    boolean isHidden(TopicPartition partition, long offset) {
        Map<TopicPartition, Long> missing = missing(IsolationLevel.READ_COMMITTED, stable(Map.of(partition, offset)));
        requireRead(partition);
        return !missing.isEmpty();
    }

    /** Throws if a record of this partition could not be read. That concerns no other partition. */
    void requireRead(TopicPartition partition) {
        if (unreadable.containsKey(partition)) {
            throw unreadable.get(partition);
        }
    }

    /** The offsets between the start of their log and its last stable offset. */
    private Map<TopicPartition, Long> stable(Map<TopicPartition, Long> offsets) {
        var starts = target.offsets(offsets.keySet(), OffsetSpec.earliest());
        var ends = target.offsets(offsets.keySet(), OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        Map<TopicPartition, Long> stable = new HashMap<>(offsets);
        stable.entrySet()
                .removeIf(entry -> entry.getValue() < result(requireNonNull(starts.get(entry.getKey())))
                        || entry.getValue() >= result(requireNonNull(ends.get(entry.getKey()))));
        return stable;
    }

    /** The offsets at which a consumer gets no record. */
    private Map<TopicPartition, Long> missing(IsolationLevel isolation, Map<TopicPartition, Long> offsets) {
        if (offsets.isEmpty()) {
            return Map.of();
        }
        Consumer<byte[], byte[]> consumer = consumers.computeIfAbsent(
                isolation,
                level -> target.consumer(Map.of(
                        "isolation.level", level.toString(), "fetch.max.bytes", FETCH_BYTES, "fetch.max.wait.ms", 50)));
        consumer.assign(offsets.keySet());
        offsets.forEach(consumer::seek);
        Map<TopicPartition, Long> unread = new HashMap<>(offsets);
        Map<TopicPartition, Long> missing = new HashMap<>();
        long readAt = System.nanoTime();
        while (!unread.isEmpty()) {
            if (System.nanoTime() - readAt > timeout.toNanos()) {
                unread.keySet()
                        .forEach(partition -> unreadable.put(
                                partition, new TimeoutException("cannot read the last record of " + partition)));
                break;
            }
            try {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(50));
                Map.copyOf(unread).forEach((partition, offset) -> {
                    if (consumer.position(partition) > offset) {
                        unread.remove(partition);
                        if (records.records(partition).stream().noneMatch(record -> record.offset() == offset)) {
                            missing.put(partition, offset);
                        }
                    }
                });
            } catch (TopicAuthorizationException e) {
                unread.keySet().removeIf(partition -> e.unauthorizedTopics().contains(partition.topic()));
            } catch (InterruptException | WakeupException stopping) {
                throw stopping;
            } catch (KafkaException e) {
                missing.putAll(missingOneByOne(isolation, unread, e));
                break;
            }
            if (unread.size() < consumer.assignment().size()) {
                consumer.assign(unread.keySet());
                readAt = System.nanoTime();
            }
        }
        return missing;
    }

    /** The consumer's exception does not say which partition it is about. */
    private Map<TopicPartition, Long> missingOneByOne(
            IsolationLevel isolation, Map<TopicPartition, Long> offsets, KafkaException failure) {
        Map<TopicPartition, Long> missing = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            if (offsets.size() == 1) {
                unreadable.put(partition, new KafkaException("cannot read the last record of " + partition, failure));
            } else {
                missing.putAll(missing(isolation, Map.of(partition, offset)));
            }
        });
        return missing;
    }

    @Override
    public void close() {
        consumers.values().forEach(Consumer::close);
    }
}
