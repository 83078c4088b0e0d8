package io.ottla.storage.producer;

/** One producer's last known state in one partition. Owned by {@link ProducerStates}. */
final class ProducerEntry extends RecentBatches {
    static final long NO_TRANSACTION = -1;

    final long producerId;
    short epoch = -1;
    int coordinatorEpoch = -1;
    long lastTimestampMs = -1;

    /** When this node last appended a batch of the producer; 0 if the entry was loaded from disk. */
    long seenMs;

    long transactionStart = NO_TRANSACTION;

    ProducerEntry(long producerId) {
        this.producerId = producerId;
    }

    boolean inTransaction() {
        return transactionStart != NO_TRANSACTION;
    }

    int lastSequence() {
        return isEmpty() ? -1 : lastSequence(newest());
    }

    /** A new epoch starts with no batches remembered. */
    void enterEpoch(short newEpoch) {
        if (newEpoch != epoch) {
            clear();
            epoch = newEpoch;
        }
    }

    void append(SequencedBatch batch) {
        enterEpoch(batch.epoch());
        add(
                batch.lastSequence(),
                batch.lastOffset(),
                (int) (batch.lastOffset() - batch.baseOffset()),
                batch.maxTimestampMs());
        lastTimestampMs = batch.maxTimestampMs();
        if (batch.transactional() && !inTransaction()) {
            transactionStart = batch.baseOffset();
        }
    }

    LastOfProducer last() {
        return new LastOfProducer(epoch, isEmpty() ? -1 : lastOffset(newest()));
    }

    ProducerStateSummary summary() {
        return new ProducerStateSummary(
                producerId, epoch, lastSequence(), lastTimestampMs, coordinatorEpoch, transactionStart);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ProducerEntry entry && entry.producerId == producerId;
    }

    @Override
    public int hashCode() {
        return hashOf(producerId);
    }
}
