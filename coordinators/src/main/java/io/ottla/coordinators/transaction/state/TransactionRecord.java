package io.ottla.coordinators.transaction.state;

import io.ottla.coordinators.runtime.state.CoordinatorRecord;

/** A transactional id's record in the transaction topic. */
public sealed interface TransactionRecord extends CoordinatorRecord {
    /** It stands thus now. */
    record Stored(String entityId, StoredTransaction transaction) implements TransactionRecord {}

    /** It expired. */
    record Forgotten(String entityId) implements TransactionRecord {}
}
