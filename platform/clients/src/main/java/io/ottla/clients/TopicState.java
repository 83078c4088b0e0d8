package io.ottla.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds state from the committed records of a topic's partitions. It reads only when it is called. With
 * {@link #consumerSettings} it starts over when the topic was recreated or truncated. Used by one thread;
 * {@link BackgroundReader} keeps one current.
 */
public final class TopicState implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TopicState.class);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Consumer<byte[], byte[]> consumer;
    private final List<TopicPartition> partitions;
    private final Duration timeout;
    private final Builder builder;
    private int shortAttempts = 2;
    private int shortAttemptMs = 1_500;
    private Predicate<Duration> isTooLong = pause -> false;

    /** When a read last reached the end; null while the state is being built. */
    private @Nullable Long atEndNanos;

    /** Receives each partition's records in the order of their offsets. */
    public interface Builder {
        /** Applies one record. It must skip a record that it cannot parse. */
        void apply(ConsumerRecord<byte[], byte[]> record);

        /** Drops all state; the topic is read again from its beginning. By default it is read on top of the old state. */
        default void clear() {}
    }

    /** A read timed out while it was making progress. The next read continues where this one stopped. */
    public static final class StillLoading extends TimeoutException {
        private static final long serialVersionUID = 1L;

        StillLoading(String message) {
            super(message);
        }
    }

    /**
     * Empty state, positioned at the beginning of the partitions.
     *
     * @param consumer reads committed records, and is closed with this object
     * @param timeout how long a read may make no progress
     */
    public TopicState(
            Consumer<byte[], byte[]> consumer,
            Collection<TopicPartition> partitions,
            Duration timeout,
            Builder builder) {
        this.consumer = consumer;
        this.partitions = List.copyOf(partitions);
        this.timeout = timeout;
        this.builder = builder;
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /**
     * Makes it start over if it finds new records after such a pause, in which compaction may have removed tombstones among them.
     * The builder must {@link Builder#clear clear} its state.
     */
    public TopicState startingOverAfter(Predicate<Duration> longPause) {
        isTooLong = longPause;
        return this;
    }

    /** Chooses the short {@link Attempts} with which {@link #readToEnd} asks for the ends. Call it before the first read. */
    public TopicState withAttempts(int count, int eachMs) {
        shortAttempts = count;
        shortAttemptMs = eachMs;
        return this;
    }

    /** All partitions of a topic; none if the consumer's broker does not know it. Blocks. */
    public static List<TopicPartition> partitionsOf(Consumer<?, ?> consumer, String topic) {
        return consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
    }

    /**
     * The settings of the consumer.
     *
     * @param fetchWaitMs keep it short for {@link #readToStableEnd}: the request for the end offset queues behind a waiting fetch
     */
    public static Map<String, Object> consumerSettings(int fetchWaitMs, Duration timeout) {
        return Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "none",
                "allow.auto.create.topics",
                false,
                "fetch.max.wait.ms",
                fetchWaitMs,
                "request.timeout.ms",
                fetchWaitMs + (int) timeout.toMillis() / 2);
    }

    /**
     * Reads every record that was committed before this call. It reads to the high watermarks, and so waits for open
     * transactions: the last stable offset would hide what was committed behind them, and a commit whose marker is in flight.
     *
     * @throws TimeoutException if no partition comes closer to its end for the timeout
     */
    public void readToEnd(Admin admin) {
        readToEnd(admin, () -> false);
    }

    /** Like {@link #readToEnd(Admin)}, but throws a {@link KafkaException} as soon as the read is cancelled. */
    public void readToEnd(Admin admin, BooleanSupplier isCancelled) {
        Map<TopicPartition, Long> ends = highWatermarks(admin);
        while (true) {
            try {
                catchUp(ends, isCancelled);
                return;
            } catch (StillLoading progress) {
                log.debug("still loading: {}", progress.getMessage());
            }
        }
    }

    /** For any thread. A consumer of committed records cannot ask for these. */
    Map<TopicPartition, Long> highWatermarks(Admin admin) {
        return KafkaResults.result(new Attempts<>(
                        shortAttempts,
                        shortAttemptMs,
                        timeoutMs -> ExistingTopic.endOffsets(
                                admin, partitions, new ListOffsetsOptions().timeoutMs(timeoutMs)))
                .of(ends -> ends));
    }

    /**
     * Reads to the last stable offsets, and returns them. It does not wait for an open transaction, so it suits a topic whose
     * writers fence each other. It throws as {@link #readTo} does.
     */
    public Map<TopicPartition, Long> readToStableEnd() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, timeout);
        if (partitions.stream().anyMatch(partition -> position(partition) > ends.getOrDefault(partition, 0L))) {
            startOver();
        }
        catchUp(ends, () -> false);
        return ends;
    }

    private void catchUp(Map<TopicPartition, Long> ends, BooleanSupplier isCancelled) {
        if (atEndNanos != null
                && !unread(ends).isEmpty()
                && isTooLong.test(Duration.ofNanos(System.nanoTime() - atEndNanos))) {
            rewind();
        }
        readTo(ends, isCancelled);
        atEndNanos = System.nanoTime();
    }

    /**
     * The barrier after a write: reads all records below these offsets.
     *
     * @throws TimeoutException if they do not arrive within the timeout; {@link StillLoading} if some did
     */
    public void readTo(Map<TopicPartition, Long> ends) {
        readTo(ends, () -> false);
    }

    private void readTo(Map<TopicPartition, Long> ends, BooleanSupplier isCancelled) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<TopicPartition, Long> atStart = unread(ends);
        for (Map<TopicPartition, Long> left = atStart; !left.isEmpty(); ) {
            if (isCancelled.getAsBoolean()) {
                throw new KafkaException("the read of " + left.keySet() + " was cancelled");
            }
            poll(POLL);
            left = unread(ends);
            if (!left.isEmpty() && System.nanoTime() - deadline >= 0) {
                String message = "cannot read " + left.keySet() + " to the end in " + timeout.toMillis() + " ms";
                throw left.equals(atStart)
                        ? new TimeoutException(
                                message
                                        + ": a partition is offline or a transaction is still open; see 'ottla transaction hanging --all'")
                        : new StillLoading(message);
            }
        }
    }

    /** How many offsets each partition lacks. Records beyond one partition's end are no progress for another. */
    private Map<TopicPartition, Long> unread(Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> left = new HashMap<>();
        ends.forEach((partition, end) -> left.put(partition, end - position(partition)));
        left.values().removeIf(offsets -> offsets <= 0);
        return left;
    }

    /** Applies the records that arrive within this time. */
    void poll(Duration wait) {
        try {
            consumer.poll(wait).forEach(builder::apply);
        } catch (InvalidOffsetException gone) {
            throw lost(gone);
        }
    }

    void startOver() {
        log.warn("{}: the next offset no longer exists; rebuilding the state from the beginning", partitions);
        rewind();
    }

    private void rewind() {
        atEndNanos = null;
        builder.clear();
        consumer.seekToBeginning(partitions);
    }

    List<TopicPartition> partitions() {
        return partitions;
    }

    long position(TopicPartition partition) {
        try {
            return consumer.position(partition, timeout);
        } catch (InvalidOffsetException gone) {
            throw lost(gone);
        }
    }

    private TimeoutException lost(InvalidOffsetException gone) {
        startOver();
        return new TimeoutException(gone.partitions() + " was recreated or truncated during the read", gone);
    }

    /** For any thread: the current or the next read throws a WakeupException. */
    void wakeup() {
        consumer.wakeup();
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
