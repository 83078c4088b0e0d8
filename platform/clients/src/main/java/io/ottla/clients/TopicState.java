package io.ottla.clients;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds state from the committed records of a {@link CompactedTopic}. It reads only when it is called, and starts over
 * when the topic was recreated or truncated. Used by one thread; {@link TopicFollower} runs one in the background.
 */
public final class TopicState implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TopicState.class);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Consumer<byte[], byte[]> consumer;
    private final TopicPartition partition;
    private final Duration timeout;
    private final Builder builder;

    /** Receives the records in the order of their offsets. */
    public interface Builder {
        /** Applies one record. It must skip a record that it cannot parse. */
        void apply(ConsumerRecord<byte[], byte[]> record);

        /** Drops all state; the topic is read again from its beginning. */
        void clear();
    }

    /** A read timed out while it was making progress. The next read continues where this one stopped. */
    public static final class StillLoading extends TimeoutException {
        private static final long serialVersionUID = 1L;

        StillLoading(String message) {
            super(message);
        }
    }

    /**
     * Empty state, positioned at the beginning of the partition.
     *
     * @param consumer created with {@link #consumerSettings}; closed with this object
     * @param timeout the longest time that one call blocks
     */
    public TopicState(Consumer<byte[], byte[]> consumer, TopicPartition partition, Duration timeout, Builder builder) {
        this.consumer = consumer;
        this.partition = partition;
        this.timeout = timeout;
        this.builder = builder;
        consumer.assign(Set.of(partition));
        consumer.seekToBeginning(Set.of(partition));
    }

    /**
     * The settings of the consumer.
     *
     * @param fetchWaitMs keep it short for {@link #readToEnd}: the request for the end offset queues behind a waiting fetch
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

    /** Reads everything that was committed before this call, and returns the end offset. */
    public long readToEnd() {
        long end = consumer.endOffsets(Set.of(partition), timeout).getOrDefault(partition, 0L);
        if (position() > end) {
            startOver();
        }
        readTo(end);
        return end;
    }

    /**
     * The barrier after a write: reads all records below this offset.
     *
     * @throws TimeoutException if they do not arrive in time; {@link StillLoading} if some did
     */
    public void readTo(long end) {
        long deadline = System.nanoTime() + timeout.toNanos();
        long start = position();
        for (long at = start; at < end; ) {
            at = poll(POLL);
            if (at < end && System.nanoTime() - deadline >= 0) {
                String message =
                        "read " + partition + " to offset " + at + " of " + end + " in " + timeout.toMillis() + " ms";
                throw at > start ? new StillLoading(message) : new TimeoutException(message);
            }
        }
    }

    /** Applies the records that arrive within this time, and returns the next offset. */
    long poll(Duration wait) {
        try {
            consumer.poll(wait).forEach(builder::apply);
            return position();
        } catch (InvalidOffsetException gone) {
            startOver();
            throw new TimeoutException(partition + " was recreated or truncated during the read", gone);
        }
    }

    void startOver() {
        log.warn("{}: the next offset no longer exists; rebuilding the state from the beginning", partition);
        builder.clear();
        consumer.seekToBeginning(Set.of(partition));
    }

    private long position() {
        return consumer.position(partition, timeout);
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
