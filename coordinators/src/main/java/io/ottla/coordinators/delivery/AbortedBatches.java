package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.SlicedBatch;
import io.ottla.storage.producer.AbortedTransaction;
import java.util.List;
import java.util.Optional;

/** The batches of a slice that a share group does not get, because their transactions were aborted. */
record AbortedBatches(List<AbortedTransaction> transactions) {
    /** Empty if the log has changed meanwhile. */
    static Optional<AbortedBatches> of(LogView log, DeliveryRules rules, long from, LogSlice slice, long end) {
        return rules.committedOnly() && !slice.isEmpty()
                ? log.abortedTransactions(from, slice, end).map(AbortedBatches::new)
                : Optional.of(new AbortedBatches(List.of()));
    }

    /** A marker is no part of its transaction: a Kafka member acquires it like a record, and acknowledges it as a gap. */
    boolean has(SlicedBatch batch) {
        return batch.transactional()
                && !batch.control()
                && transactions.stream()
                        .anyMatch(transaction -> transaction.producerId() == batch.producerId()
                                && transaction.firstOffset() <= batch.lastOffset()
                                && batch.baseOffset() <= transaction.lastOffset());
    }
}
