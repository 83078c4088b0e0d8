package io.ottla.clients.read;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Reads partitions as a Kafka consumer without a group does, but holds a bounded number of decompressed bytes (safety rule X1). A
 * consumer decompresses hundreds of records of any size in one poll. For one thread, except for {@link #wakeup}.
 */
public interface RecordReader extends AutoCloseable {
    /** Where a reader goes on when its position is not in the log. */
    enum Reset {
        EARLIEST,
        LATEST,
        /** Nowhere: polls throw an {@code OffsetOutOfRangeException}. */
        NONE
    }

    /**
     * How a reader fetches.
     *
     * @param fetchBytes from each broker at a time; a larger batch is still fetched whole
     * @param partitionBytes the same for each partition
     * @param maxWaitMs how long a broker holds a fetch that finds nothing
     */
    record Options(IsolationLevel isolation, Reset reset, int fetchBytes, int partitionBytes, int maxWaitMs) {}

    /** Reads this partition from {@code from} on, and gives no record at or after {@code until}. */
    void seek(TopicPartition partition, long from, long until);

    /**
     * Reads this topic only while it has this id, from now until its last partition is removed. A topic of another id counts as
     * missing. Remove the partitions of another id before.
     */
    void expect(String topic, Uuid id);

    /**
     * Has the leader confirm that it holds the records that the log had before the position in this leader epoch (KIP-320). If it does
     * not, the position moves. The answer has come when the partition has a {@link #lag}.
     */
    void confirm(TopicPartition partition, int epoch);

    /** The leader epoch of the offset before the position; negative if the position has not advanced since it was set. */
    int epoch(TopicPartition partition);

    /** The id of a topic that is being read, as of the last answer of the cluster. */
    Optional<Uuid> topicId(String topic);

    /** Stops reading these partitions. */
    void remove(Collection<TopicPartition> partitions);

    /** The partitions that it reads now. */
    Set<TopicPartition> partitions();

    /** The offset before which all records of the partition were given. */
    long position(TopicPartition partition);

    /** How many offsets the last fetch showed behind the position; empty before the first fetch. */
    OptionalLong lag(TopicPartition partition);

    /**
     * The next records: about 1 MiB of small ones, or a single one above {@code RecordLimit.LARGE_BYTES}. An {@code OversizedRecord}
     * stands for one that is too large to read. Returns none after the wait or a {@link #wakeup}, and when only positions have changed.
     *
     * @param admits is asked for the bytes of each large record; if it says no, a later poll asks again
     * @throws org.apache.kafka.common.KafkaException if a right is missing or a batch is damaged; the next poll tries again
     */
    List<ConsumerRecord<byte[], byte[]>> poll(Duration wait, LongPredicate admits);

    /** Is told, during a poll, when a position has moved because the log has lost or replaced the records there. */
    void onMove(ObjLongConsumer<TopicPartition> listener);

    /** Whether the cluster keeps saying that it has no such topic. */
    boolean isMissing(String topic);

    /**
     * How many partitions a topic has that is being read. While this is called, polls ask the cluster every two seconds.
     *
     * @return 0 if the reader has no answer yet
     */
    int partitionCount(String topic);

    /** Whether a broker has lately delayed the reader because of a quota. */
    boolean isThrottled();

    /** The bytes that were fetched and not given yet, as they are stored. */
    long heldBytes();

    /** Ends the current poll, or the next one. Thread-safe. */
    void wakeup();

    @Override
    void close();
}
