package io.ottla.storage;

import io.ottla.storage.producer.ProducerStates;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Bounds the producer state of all logs of a node (safety rule X1). The last quarter is for logs with few producers. Thread-safe. */
public final class ProducerMemory {
    /** By default clients stop retrying a batch within five minutes, so a producer that is idle for longer sends no duplicate. */
    public static final long IDLE_MS = 300_000;

    private static final int BYTES_EACH = 350;

    /** In the last quarter of the bound, a log may have one producer for every this many free slots. */
    private static final int FREE_FOR_EACH = 256;

    /** A log with at most this many producers never has to evict an active one. */
    private static final int FEW = 8;

    private final long most;
    private final AtomicLong held = new AtomicLong();
    private volatile @Nullable Shortage shortage;

    /** A log had no room for an active producer at this wall-clock time. */
    public record Shortage(TopicPartition partition, int producers, long atMs) {}

    /** Creates a bound of this many bytes of heap. */
    public ProducerMemory(long bytes) {
        this.most = bytes / BYTES_EACH;
    }

    /** The last time that the bound rejected or evicted an active producer. */
    public Optional<Shortage> lastShortage() {
        return Optional.ofNullable(shortage);
    }

    /** One log's share of the bound. Used by that log's single writer. */
    public final class Account {
        private final TopicPartition partition;
        private int counted;
        private boolean closed;

        /** Creates an account without producers. */
        public Account(TopicPartition partition) {
            this.partition = partition;
        }

        /** Whether a leader may accept a producer that is new to the log. Idle producers are evicted to make room. */
        public boolean admitsAnother(ProducerStates producers) {
            int before = producers.size();
            forgetIdleIfCrowded(producers);
            boolean admitted = producers.size() < before || hasRoom();
            if (!admitted) {
                shortage = new Shortage(partition, counted, producers.nowMs());
            }
            return admitted;
        }

        /** Recounts the log's producers. A follower or a loaded log cannot reject any, so above the bound it evicts the oldest. */
        public void update(ProducerStates producers) {
            int before = counted;
            count(producers.size());
            if (counted > before) {
                forgetIdleIfCrowded(producers);
                while (held.get() > most && counted > Math.max(before, FEW) && producers.forgetOldest()) {
                    count(producers.size());
                    shortage = new Shortage(partition, counted, producers.nowMs());
                }
            }
        }

        /** Evicts idle producers if the log has more than its share. */
        public void forgetIdleIfCrowded(ProducerStates producers) {
            if (!hasRoom()) {
                producers.forgetSilent(IDLE_MS);
            }
            count(producers.size());
        }

        /** Releases the log's share when the log is closed. */
        public void close() {
            count(0);
            closed = true;
        }

        private boolean hasRoom() {
            long free = most - held.get();
            return free > most / 4 || free > (long) counted * FREE_FOR_EACH;
        }

        private void count(int producers) {
            if (producers != counted && !closed) {
                held.addAndGet(producers - counted);
                counted = producers;
            }
        }
    }
}
