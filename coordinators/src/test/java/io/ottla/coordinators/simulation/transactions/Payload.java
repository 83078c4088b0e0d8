package io.ottla.coordinators.simulation.transactions;

import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.List;

/** What a batch stands for; the log holds its number. */
sealed interface Payload {
    /**
     * A worker's output.
     *
     * @param sequence the producer's sequence number in this partition
     * @param transaction the number of the transaction among all there ever were
     * @param source the partition of the input
     * @param input the number of the input
     */
    record Output(TransactionalProducer producer, int sequence, int transaction, int source, long input)
            implements Payload {}

    /** The end of a transaction. */
    record Marker(TransactionEnd end) implements Payload {}

    /** What a coordinator decided at once. */
    record Decision(List<CoordinatorRecord> records) implements Payload {}
}
