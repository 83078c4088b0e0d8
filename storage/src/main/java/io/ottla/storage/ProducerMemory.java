package io.ottla.storage;

import io.ottla.storage.producer.ProducerStates;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the producers that all logs of a node remember (safety rule X1). The last quarter is kept for logs that have few. Thread-safe.
 */
public final class ProducerMemory {
    /** Clients give a batch up after at most five minutes by default, so an idle producer sends nothing again. */
    public static final long IDLE_MS = 300_000;

    private static final int BYTES_EACH = 350;

    /** In the last quarter, a log may have one producer for this many that are free. */
    private static final int FREE_FOR_EACH = 256;

    /** No log is made to forget an active producer unless it has more than these. */
    private static final int FEW = 8;

    private final long most;
    private final AtomicLong held = new AtomicLong();
    private volatile @Nullable Shortage shortage;

    /** A log had no room for a producer that is active, at this time of the day. */
    public record Shortage(TopicPartition partition, int producers, long atMs) {}

    /** No log has a producer yet. */
    public ProducerMemory(long bytes) {
        this.most = bytes / BYTES_EACH;
    }

    /** The latest time that the bound hindered an active producer. */
    public Optional<Shortage> lastShortage() {
        return Optional.ofNullable(shortage);
    }

    /** The part of one log. For that log's single writer. */
    public final class Account {
        private final TopicPartition partition;
        private int counted;
        private boolean closed;

        /** It holds nothing yet. */
        public Account(TopicPartition partition) {
            this.partition = partition;
        }

        /** Whether a leader may take a producer that is new to the log. Idle ones make way for it. */
        public boolean admitsAnother(ProducerStates producers) {
            int before = producers.size();
            forgetIdleIfCrowded(producers);
            boolean admitted = producers.size() < before || hasRoom();
            if (!admitted) {
                shortage = new Shortage(partition, counted, producers.nowMs());
            }
            return admitted;
        }

        /** Counts what the log has now. A follower or a loaded log cannot refuse, so beyond the bound it forgets its oldest producers. */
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

        /** Forgets idle producers if the log has more than its part. */
        public void forgetIdleIfCrowded(ProducerStates producers) {
            if (!hasRoom()) {
                producers.forgetSilent(IDLE_MS);
            }
            count(producers.size());
        }

        /** The log is not used any more. */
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
