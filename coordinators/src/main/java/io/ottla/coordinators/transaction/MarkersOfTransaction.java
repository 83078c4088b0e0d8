package io.ottla.coordinators.transaction;

import io.ottla.actors.marker.TransactionEnd;
import io.ottla.coordinators.transaction.state.MarkersDue;
import io.ottla.coordinators.transaction.state.TransactionCommand;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Markers of one transaction: has them written, and reports each partition as soon as it has answered. */
final class MarkersOfTransaction {
    private final MarkersDue due;
    private final Consumer<TransactionCommand> report;

    MarkersOfTransaction(MarkersDue due, Consumer<TransactionCommand> report) {
        this.due = due;
        this.report = report;
    }

    void write(TransactionMarkers markers, int coordinatorEpoch) {
        TransactionEnd end = new TransactionEnd(due.producer(), coordinatorEpoch, due.committed(), due.nextEpoch());
        markers.writeEverywhere(due.partitions(), end, this::answered);
    }

    private void answered(TopicPartition partition, Errors error) {
        Set<TopicPartition> one = Set.of(partition);
        boolean settled = isSettled(error);
        report.accept(new TransactionCommand.MarkersAnswered(
                due.transactionalId(), due.ending(), settled ? one : Set.of(), settled ? Set.of() : one));
    }

    /** A partition that is gone, or where a newer epoch of the producer has ended the transaction already, needs no marker. */
    private static boolean isSettled(Errors error) {
        return error == Errors.NONE
                || error == Errors.UNKNOWN_TOPIC_OR_PARTITION
                || error == Errors.INVALID_PRODUCER_EPOCH;
    }
}
