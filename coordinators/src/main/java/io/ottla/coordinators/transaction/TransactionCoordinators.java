package io.ottla.coordinators.transaction;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicBatchLimit;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.Recoveries;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.ClusterClock;
import io.ottla.coordinators.runtime.Coordinators;
import io.ottla.coordinators.runtime.UserCommand;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.transaction.state.MarkersDue;
import io.ottla.coordinators.transaction.state.PartitionsAnswer;
import io.ottla.coordinators.transaction.state.TransactionCommand;
import io.ottla.coordinators.transaction.state.TransactionListing;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The way to the transactional ids that this node coordinates; usable from any thread. */
public final class TransactionCoordinators {
    /** Longer names could not be stored: a record's strings have a length of two bytes. */
    private static final int MAX_ID_CHARS = 10_000;

    private final Coordinators coordinators;
    private final TransactionMarkers markers;
    private final int nodeId;
    private final RemoteTransactions remote;
    private final MetadataCache metadata;

    private TransactionCoordinators(
            Coordinators coordinators,
            TransactionMarkers markers,
            int nodeId,
            RemoteTransactions remote,
            MetadataCache metadata) {
        this.metadata = metadata;
        this.coordinators = coordinators;
        this.markers = markers;
        this.nodeId = nodeId;
        this.remote = remote;
    }

    /**
     * The coordinators of a node; they begin their work with {@link #onElected}.
     *
     * @param markers ends their transactions
     * @param remote asks the coordinators on other nodes
     * @param diskReads gives the threads that replay a partition's log
     */
    public static TransactionCoordinators create(
            ActorSystem<?> system,
            int nodeId,
            Supplier<BrokerSettings> settings,
            MetadataCache metadata,
            TransactionMarkers markers,
            RemoteTransactions remote,
            Function<PartitionHandle, Executor> diskReads,
            ClusterClock clock) {
        Way way = new Way();
        TopicBatchLimit batchLimit = new TopicBatchLimit(Topic.TRANSACTION_STATE_TOPIC_NAME, settings, metadata);
        IntFunction<Reply<MarkersDue>> ofEpoch =
                leaderEpoch -> due -> new MarkersOfTransaction(due, way::tell).write(markers, leaderEpoch);
        Coordinators coordinators = Coordinators.create(
                system,
                "transaction-coordinators",
                nodeId,
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                leaderEpoch -> TransactionKind.from(settings.get(), batchLimit, ofEpoch.apply(leaderEpoch)),
                metadata,
                diskReads,
                clock);
        way.coordinators = Optional.of(coordinators);
        return new TransactionCoordinators(coordinators, markers, nodeId, remote, metadata);
    }

    /** From the markers back to who asked for them, which is made after them. */
    private static final class Way {
        private volatile Optional<Coordinators> coordinators = Optional.empty();

        void tell(TransactionCommand command) {
            coordinators.ifPresent(known -> known.tell(command));
        }
    }

    /** The partition of the transaction topic that holds an id; empty while there is no such topic. Its leader coordinates it. */
    public Optional<PartitionImage> partitionOf(String transactionalId) {
        return coordinators.partitionOf(transactionalId);
    }

    /** Has a command carried out, or refused with the error for a client that must look elsewhere or come again. */
    public void tell(TransactionCommand command) {
        send(command);
    }

    /** Like {@link #tell(TransactionCommand)}, but for a command that may create the transactional id at this principal's cost. */
    public void tell(KafkaPrincipal principal, TransactionCommand command) {
        send(new UserCommand(principal, command));
    }

    private void send(CoordinatorCommand command) {
        if (command.entityId().isEmpty() || command.entityId().length() > MAX_ID_CHARS) {
            command.refuse(Errors.INVALID_REQUEST);
        } else if (command instanceof TransactionCommand own
                && own.isFencedBelow(Recoveries.of(metadata.image()).firstProducerId())) {
            command.refuse(Errors.PRODUCER_FENCED);
        } else {
            coordinators.tell(command);
        }
    }

    /** Adds partitions to a transaction, or looks for them in it, on whatever node it is coordinated. */
    public void enter(RemoteTransactions.Entry entry, Reply<PartitionsAnswer> reply) {
        int coordinator =
                partitionOf(entry.transactionalId()).map(PartitionImage::leader).orElse(nodeId);
        if (coordinator != nodeId && coordinator != PartitionImage.NO_LEADER) {
            remote.enter(coordinator, entry, reply);
        } else if (entry.adds()) {
            tell(new TransactionCommand.AddPartitions(
                    entry.transactionalId(), entry.producer(), entry.partitions(), true, reply));
        } else {
            tell(new TransactionCommand.Verify(entry.transactionalId(), entry.producer(), entry.partitions(), reply));
        }
    }

    /** Ends transactions in this node's partitions, for coordinators elsewhere and for operators. */
    public TransactionMarkers markers() {
        return markers;
    }

    /** Lists the transactional ids of all shards of this node that match. */
    public void list(Predicate<TransactionListing> matches, Reply<TransactionList> reply) {
        coordinators.list(
                listing -> matches.test((TransactionListing) listing),
                list -> reply.complete(new TransactionList(
                        list.error(),
                        list.entities().stream()
                                .map(TransactionListing.class::cast)
                                .toList())));
    }

    /** This node leads a partition of the transaction topic in this epoch; its view says so already. */
    public void onElected(PartitionHandle partition, int leaderEpoch) {
        coordinators.onElected(partition, leaderEpoch);
    }

    /** This node does not lead that partition of the transaction topic any more. */
    public void onResigned(int partition) {
        coordinators.onResigned(partition);
    }
}
