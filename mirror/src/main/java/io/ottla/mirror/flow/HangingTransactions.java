package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Ends a transaction of the flow whose commit marker a copy has lost. Its coordinator has forgotten it, so it would hide all
 * later records for ever. No client can write the commit marker, so the transaction is aborted and copied again.
 */
record HangingTransactions(Cluster target, Takeover takeover) {
    /**
     * For a copy whose last committed record lies behind an open transaction. Throws if a transaction hangs and the target does
     * not let the flow abort it.
     *
     * @param copiesAgain whether the flow writes to the copy next. A commit by the same producer ends the transaction too.
     */
    void abort(TopicPartition copy, long lastRecord, boolean copiesAgain) {
        Collection<TransactionDescription> own = takeover.transactions();
        if (own.stream().anyMatch(transaction -> transaction.topicPartitions().contains(copy))) {
            return; // A coordinator has yet to write a marker here.
        }
        try {
            abortOwn(
                    copy,
                    lastRecord,
                    own,
                    !copiesAgain && end(copy, IsolationLevel.READ_UNCOMMITTED) == lastRecord + 1);
        } catch (AuthorizationException | UnsupportedVersionException e) {
            // The operator must abort it, if the transaction is the flow's.
        }
        boolean endsWithNextCommit = copiesAgain && own.size() <= 1;
        if (!endsWithNextCommit && end(copy, IsolationLevel.READ_UNCOMMITTED) == lastRecord + 1) {
            throw new KafkaException("the target lost a commit marker of " + copy
                    + ": abort the transaction that starts at offset " + end(copy, IsolationLevel.READ_COMMITTED)
                    + ", or allow the flow READ on that topic and ALTER on the cluster");
        }
    }

    /** A restart of the target replaces the flow's producer ids. A log that ends with the flow's record still has its transaction open. */
    private void abortOwn(
            TopicPartition copy, long lastRecord, Collection<TransactionDescription> own, boolean endsWithOwnRecord) {
        Admin admin = target.admin();
        List<ProducerState> open =
                result(admin.describeProducers(List.of(copy)).partitionResult(copy)).activeProducers().stream()
                        .filter(producer ->
                                producer.currentTransactionStartOffset().orElse(Long.MAX_VALUE) <= lastRecord)
                        .toList();
        for (ProducerState producer : open) {
            if ((endsWithOwnRecord && open.size() == 1)
                    || own.stream().anyMatch(transaction -> transaction.producerId() == producer.producerId())) {
                AbortTransactionSpec spec = new AbortTransactionSpec(
                        copy,
                        producer.producerId(),
                        (short) producer.producerEpoch(),
                        producer.coordinatorEpoch().orElse(0));
                result(admin.abortTransaction(spec).all());
            }
        }
    }

    private long end(TopicPartition copy, IsolationLevel isolation) {
        return result(requireNonNull(
                target.offsets(List.of(copy), OffsetSpec.latest(), isolation).get(copy)));
    }
}
