package io.ottla.admin.transaction;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.Partitions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTransactionsResult;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.jspecify.annotations.Nullable;

/** Lists the transactions that coordinators know, and aborts them. */
public final class Transactions {
    private final Admin admin;

    /**
     * The current or last transaction of a transactional id.
     *
     * @param startedMs when it began; null unless it is unfinished
     * @param partitions those that it has written to, as {@code TOPIC-NUMBER}; empty unless it is unfinished
     */
    public record Transaction(
            String transactionalId,
            String state,
            long producerId,
            int coordinator,
            @Nullable Long startedMs,
            long timeoutMs,
            List<String> partitions) {}

    /** Acts with this client's rights. */
    public Transactions(Admin admin) {
        this.admin = admin;
    }

    /** The transactional ids that the caller may describe, by name. */
    public List<String> ids() {
        return result(admin.listTransactions().all()).stream()
                .map(TransactionListing::transactionalId)
                .distinct()
                .sorted()
                .toList();
    }

    /** The ids whose transaction is open or being completed. */
    public List<String> unfinishedIds() {
        return result(admin.listTransactions().all()).stream()
                .filter(one -> isUnfinished(one.state()))
                .map(TransactionListing::transactionalId)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean isUnfinished(TransactionState state) {
        return state != TransactionState.EMPTY
                && state != TransactionState.COMPLETE_COMMIT
                && state != TransactionState.COMPLETE_ABORT;
    }

    /** The transactions of these ids, in their order. An id that does not exist is left out. */
    public List<Transaction> describe(List<String> ids) {
        DescribeTransactionsResult answers = admin.describeTransactions(ids);
        return ids.stream().flatMap(id -> found(id, answers).stream()).toList();
    }

    private static Optional<Transaction> found(String id, DescribeTransactionsResult answers) {
        try {
            TransactionDescription found = result(answers.description(id));
            boolean unfinished = isUnfinished(found.state());
            OptionalLong start = found.transactionStartTimeMs();
            return Optional.of(new Transaction(
                    id,
                    found.state().toString(),
                    found.producerId(),
                    found.coordinatorId(),
                    unfinished && start.isPresent() ? start.getAsLong() : null,
                    found.transactionTimeoutMs(),
                    found.topicPartitions().stream()
                            .sorted(Partitions.ORDER)
                            .map(TopicPartition::toString)
                            .toList()));
        } catch (TransactionalIdNotFoundException e) {
            return Optional.empty();
        }
    }

    /** The open transaction of an id. Refuses if it has none. */
    public Transaction open(String id) {
        Transaction found = describe(List.of(id)).stream()
                .findAny()
                .orElseThrow(() -> new InvalidRequestException("the transactional id '" + id + "' does not exist"));
        if (!found.state().equals(TransactionState.ONGOING.toString())) {
            throw new InvalidRequestException("'" + id + "' has no open transaction; its state is " + found.state());
        }
        return found;
    }

    /** Aborts a transaction in all its partitions, and fences its producer. Refuses if the id has begun another one since. */
    public void abort(Transaction seen) {
        String id = seen.transactionalId();
        if (!Objects.equals(open(id).startedMs(), seen.startedMs())) {
            throw new InvalidRequestException(
                    "the transaction of '" + id + "' has ended, and another one is open; nothing was aborted");
        }
        result(admin.fenceProducers(List.of(id)).all());
    }
}
