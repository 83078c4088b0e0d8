package io.ottla.coordinators.transaction;

import io.ottla.coordinators.runtime.EntityJournal;
import io.ottla.coordinators.transaction.state.Transaction;
import io.ottla.coordinators.transaction.state.TransactionPhase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the state changes of transactional ids for debugging. */
final class TransactionJournal implements EntityJournal {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionJournal.class);

    private final Transaction transaction;
    private TransactionPhase phase;

    TransactionJournal(Transaction transaction) {
        this.transaction = transaction;
        this.phase = transaction.phase();
    }

    @Override
    public void noteChanges() {
        TransactionPhase now = transaction.phase();
        if (now != phase) {
            phase = now;
            LOG.debug("transactional id={} state={}", transaction.id(), now.label());
        }
    }
}
