package io.ottla.coordinators.transaction.state;

import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** A command for a transactional id. */
public sealed interface TransactionCommand extends CoordinatorCommand {
    /** Lets the transactional id decide. */
    Outcome decideIn(Transaction transaction, Moment now);

    /**
     * Whether this is new work of a producer from before the cluster went back in time (safety rule D1). Its job may stand behind input
     * whose output is gone, and would commit that position. It may still commit what it has begun, as Flink does for a checkpoint.
     */
    default boolean isFencedBelow(long firstSafeId) {
        return false;
    }

    /**
     * A producer starts, and fences whoever used the id before.
     *
     * @param known the id and epoch it had, for one that goes on after an error (KIP-360)
     * @param firstSafeId lower producer ids are replaced, because the cluster may have gone back in time since (safety rule D1)
     * @param freshId a producer id that nobody has, for when one is needed
     */
    record Init(
            String entityId,
            int timeoutMs,
            Optional<TransactionalProducer> known,
            long firstSafeId,
            OptionalLong freshId,
            Reply<InitResult> reply)
            implements TransactionCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(InitResult.failed(error));
        }

        @Override
        public Outcome decideIn(Transaction transaction, Moment now) {
            return transaction.init(this, now);
        }
    }

    /**
     * Adds partitions to the producer's transaction, which begins with the first.
     *
     * @param byBroker whether brokers add what the producer writes to (transactions of version 2, KIP-890), else it says so itself. Brokers
     *     wait a little while the former transaction is ending, instead of being sent away
     */
    record AddPartitions(
            String entityId,
            TransactionalProducer producer,
            Set<TopicPartition> partitions,
            boolean byBroker,
            Reply<PartitionsAnswer> reply)
            implements TransactionCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(PartitionsAnswer.of(error));
        }

        @Override
        public boolean isFencedBelow(long firstSafeId) {
            return producer.id() < firstSafeId;
        }

        @Override
        public Outcome decideIn(Transaction transaction, Moment now) {
            return transaction.add(this, now);
        }
    }

    /** Asks whether partitions are in the producer's open transaction. */
    record Verify(
            String entityId,
            TransactionalProducer producer,
            Set<TopicPartition> partitions,
            Reply<PartitionsAnswer> reply)
            implements TransactionCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(PartitionsAnswer.of(error));
        }

        @Override
        public Outcome decideIn(Transaction transaction, Moment now) {
            return transaction.verify(this);
        }

        @Override
        public boolean mostlyReads() {
            return true;
        }
    }

    /**
     * Ends the producer's transaction.
     *
     * @param bumpsEpoch whether the producer goes on with a new epoch (transactions of version 2, KIP-890)
     * @param freshId a producer id that nobody has, for when the epochs are used up
     */
    record End(
            String entityId,
            TransactionalProducer producer,
            boolean commit,
            boolean bumpsEpoch,
            OptionalLong freshId,
            Reply<InitResult> reply)
            implements TransactionCommand {
        /** After an abort, a producer of version 2 would try the same id again without end. */
        @Override
        public boolean isFencedBelow(long firstSafeId) {
            return !commit && producer.id() < firstSafeId;
        }

        @Override
        public void refuse(Errors error) {
            reply.complete(InitResult.failed(error));
        }

        @Override
        public Outcome decideIn(Transaction transaction, Moment now) {
            return transaction.end(this, now);
        }
    }

    /**
     * Partitions have answered about their markers of this end.
     *
     * @param written those that need none any more
     * @param missed those where it could not be written
     */
    record MarkersAnswered(String entityId, Ending ending, Set<TopicPartition> written, Set<TopicPartition> missed)
            implements TransactionCommand {
        @Override
        public void refuse(Errors error) {
            // The next coordinator writes them again, which changes nothing where they are.
        }

        @Override
        public Outcome decideIn(Transaction transaction, Moment now) {
            return transaction.markersAnswered(this, now);
        }

        @Override
        public boolean isAwaited() {
            return false;
        }
    }

    /** Asks how it stands. */
    record Describe(String entityId, Reply<TransactionDescription> reply) implements TransactionCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(TransactionDescription.failed(error));
        }

        @Override
        public Outcome decideIn(Transaction transaction, Moment now) {
            return transaction.describe(this);
        }

        @Override
        public boolean mostlyReads() {
            return true;
        }
    }

    /** Forgets the id if it was not used for too long. */
    record Expire(String entityId) implements TransactionCommand {
        @Override
        public void refuse(Errors error) {
            // Nobody waits for it, and the next round tries again.
        }

        @Override
        public boolean isAwaited() {
            return false;
        }

        @Override
        public Outcome decideIn(Transaction transaction, Moment now) {
            return transaction.expire(now);
        }

        @Override
        public boolean mostlyReads() {
            return true;
        }
    }
}
