package io.ottla.clients;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a {@link TopicState} current on one thread, while other threads wait for its offsets. Thread-safe. */
public final class BackgroundReader {
    private static final Logger log = LoggerFactory.getLogger(BackgroundReader.class);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final TopicState state;
    private final Map<TopicPartition, OffsetBarrier> barriers = new LinkedHashMap<>();
    private volatile boolean stopped;

    /** A reader that takes the state over. A wait fails when the reader makes no progress for the timeout. */
    public BackgroundReader(TopicState state, Duration timeout) {
        this.state = state;
        state.partitions().forEach(partition -> barriers.put(partition, new OffsetBarrier(timeout)));
    }

    /** Reads on the calling thread until the consumer's {@link ClusterClients} are closed, and then closes the state. */
    public void run() {
        run(() -> false);
    }

    /** Like {@link #run()}, but asks before each poll whether the topic was recreated. If it was, the reader starts over. */
    void run(BooleanSupplier wasRecreated) {
        try (state) {
            while (!stopped) {
                step(wasRecreated);
            }
        }
    }

    /** Blocks until the state holds what {@link TopicState#readToEnd} would read. */
    public void awaitEnd(Admin admin) {
        state.highWatermarks(admin).forEach(this::await);
    }

    /** Blocks until all records below the offset were read, or throws Kafka's {@link TimeoutException}. */
    public void await(TopicPartition partition, long offset) {
        OffsetBarrier barrier = barriers.get(partition);
        if (barrier == null || !barrier.await(offset)) {
            throw new TimeoutException("reading " + partition + " timed out before offset " + offset);
        }
    }

    /** Completes when all records below the offset were read; fails after the timeout. */
    CompletionStage<Void> reached(TopicPartition partition, long offset) {
        return requireNonNull(barriers.get(partition)).reached(offset);
    }

    /** Makes {@link #run} return. */
    public void stop() {
        stopped = true;
        state.wakeup();
    }

    private void step(BooleanSupplier wasRecreated) {
        try {
            if (wasRecreated.getAsBoolean()) {
                closeBarriers();
                state.startOver();
            }
            state.poll(POLL);
            barriers.forEach((partition, barrier) -> barrier.moveTo(state.position(partition)));
        } catch (WakeupException stopping) {
            stopped = true;
        } catch (KafkaException e) {
            closeBarriers();
            log.warn("cannot read {}; retrying in {} ms: {}", barriers.keySet(), POLL.toMillis(), e.getMessage());
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** The state may have been dropped. */
    private void closeBarriers() {
        barriers.values().forEach(barrier -> barrier.moveTo(0));
    }
}
