package io.ottla.storage;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import io.ottla.storage.producer.ProducerStates;

/** Charges one log's producers to the heap's account, under the log's topic. The log's writer uses it, and any thread reads its figures. */
public final class ProducerMemory {
    /** By default clients stop retrying a batch within five minutes, so a producer that is idle for longer sends no duplicate. */
    public static final long IDLE_MS = 300_000;

    /** Under the first pressure, producers may be idle this many times as long. That is about the default expiry of a day. */
    private static final int LONGEST_IDLE = 256;

    /** A log with at most this many producers never forgets an active one. */
    private static final int FEW = 8;

    private final HeapAccount heap;
    private final Holder holder;
    private long bytes;
    private boolean closed;
    private volatile int count;
    private volatile long oldestTransactionMs = Long.MAX_VALUE;

    ProducerMemory(HeapAccount heap, String topic) {
        this.heap = heap;
        this.holder = new Holder(HeapShare.PRODUCERS, topic);
    }

    /** How many producers the log remembers. */
    public int count() {
        return count;
    }

    /** When the producer of the oldest open transaction wrote last, wall clock; {@link Long#MAX_VALUE} if none is open. */
    public long oldestTransactionMs() {
        return oldestTransactionMs;
    }

    /** Whether a leader may accept a batch of this producer. A known one grows with its first batches, and is refused later. */
    public boolean admits(ProducerStates producers, long producerId) {
        if (heap.hasRoom(ProducerStates.PRODUCER_BYTES)) {
            return true;
        }
        return producers.knows(producerId)
                ? heap.admitsGrowth(holder, producers.growth(producerId))
                : heap.admits(holder, ProducerStates.PRODUCER_BYTES);
    }

    public String refusal() {
        return HeapAccount.refusal(holder);
    }

    /** Forgets idle producers while the heap fills. The silence that counts shrinks with the pressure, so the longest idle go first. */
    public void forgetIdle(ProducerStates producers) {
        double pressure = heap.pressure();
        if (pressure > 0) {
            producers.forgetSilent((long) (IDLE_MS * Math.pow(LONGEST_IDLE, 1 - pressure)));
            update(producers);
        }
    }

    /**
     * Recounts the producers. Leaders refuse long before the heap is overrun. If it is all the same, as after a start with a smaller heap,
     * a log that grows forgets its oldest producers, because the node would otherwise end (safety rule X2).
     */
    void update(ProducerStates producers) {
        long before = bytes;
        charge(producers.heapBytes());
        while (bytes > before && producers.size() > FEW && !heap.canKeep(holder) && producers.forgetOldest()) {
            charge(producers.heapBytes());
        }
        if (count != producers.size()) {
            count = producers.size();
        }
        long oldestMs = producers.oldestTransactionMs();
        if (oldestTransactionMs != oldestMs) {
            oldestTransactionMs = oldestMs;
        }
    }

    public void close() {
        charge(0);
        closed = true;
    }

    private void charge(long now) {
        if (now != bytes && !closed) {
            heap.add(holder, now - bytes);
            bytes = now;
        }
    }
}
