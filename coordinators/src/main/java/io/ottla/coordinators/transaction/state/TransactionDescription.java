package io.ottla.coordinators.transaction.state;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * The description of a transactional id for admin requests.
 *
 * @param transaction as the log has it; empty with an error
 */
public record TransactionDescription(Errors error, Optional<StoredTransaction> transaction) {
    /** There is nothing to tell. */
    public static TransactionDescription failed(Errors error) {
        return new TransactionDescription(error, Optional.empty());
    }
}
