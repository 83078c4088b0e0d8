package io.ottla.coordinators.simulation.transactions;

import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.simulation.cluster.ReplicaAccess;
import io.ottla.coordinators.group.state.Group;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.GroupLimits;
import io.ottla.coordinators.group.state.OlderOffsets;
import io.ottla.coordinators.group.state.TestGroups;
import io.ottla.coordinators.group.state.TestTopics;
import io.ottla.coordinators.group.state.assignor.Assignors;
import io.ottla.coordinators.group.state.consumer.ConsumerContext;
import io.ottla.coordinators.group.state.consumer.ConsumerSettings;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.transaction.state.MarkersDue;
import io.ottla.coordinators.transaction.state.Transaction;
import io.ottla.coordinators.transaction.state.TransactionCommand;
import io.ottla.coordinators.transaction.state.TransactionLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** The coordinators of the cluster: which partitions are theirs, what is set for them, and the way of markers to the partitions. */
final class Coordination {
    /** The topic that the workers read; it is not simulated but for its name. */
    static final String INPUTS = "inputs";

    static final int INPUT_PARTITIONS = 3;
    static final int TRANSACTION_TIMEOUT_MS = 1_500;
    private static final int ID_EXPIRATION_MS = 2_500;
    private static final int HOLD_MS = 100;
    private static final int STANDSTILL_MS = 50;
    private static final int SESSION_TIMEOUT_MS = 1_000;
    private static final int HEARTBEAT_MS = 100;
    private static final TransactionLimits TRANSACTIONS = new TransactionLimits(60_000, ID_EXPIRATION_MS, HOLD_MS);
    private static final GroupLimits GROUPS = new GroupLimits(100, 60_000, 100, 1_000_000, 0, 4_096, 7 * 86_400_000L);
    private static final ConsumerSettings CONSUMERS = new ConsumerSettings(
            Assignors.of(List.of("uniform", "range")),
            100,
            500_000,
            SESSION_TIMEOUT_MS,
            OptionalInt.of(HEARTBEAT_MS),
            OptionalInt.empty(),
            600_000,
            true,
            true);
    private static final TestTopics TOPICS = TestTopics.EMPTY.with(INPUTS, INPUT_PARTITIONS);

    private final TransactionsWorld world;

    Coordination(TransactionsWorld world) {
        this.world = world;
    }

    /** The coordinator that a leadership makes of a node, if it does. */
    Optional<CoordinatorTerm> of(ReplicaAccess partition) {
        return switch (partition.partition()) {
            case TransactionsWorld.TRANSACTIONS ->
                Optional.of(new CoordinatorTerm(
                        world, partition, id -> new Transaction(id, TRANSACTIONS, due -> write(due, partition))));
            case TransactionsWorld.OFFSETS ->
                Optional.of(new CoordinatorTerm(
                        world,
                        partition,
                        id -> new Group(
                                id,
                                GROUPS,
                                new ConsumerContext(() -> CONSUMERS, () -> TOPICS, TestGroups.NO_LOAD),
                                TestGroups.NO_OTHERS)));
            default -> Optional.empty();
        };
    }

    void tick(CoordinatorTerm coordinator) {
        coordinator.tick(expiry(coordinator));
    }

    private static Function<String, CoordinatorCommand> expiry(CoordinatorTerm coordinator) {
        boolean groups = coordinator.entities().values().stream().anyMatch(Group.class::isInstance);
        return groups ? id -> new GroupCommand.Expire(id, OlderOffsets.EXPIRE) : TransactionCommand.Expire::new;
    }

    /** Asks for the markers, and tells the coordinator of each partition that has answered. */
    private void write(MarkersDue due, ReplicaAccess coordinator) {
        TransactionEnd end = new TransactionEnd(due.producer(), coordinator.epoch(), due.committed(), due.nextEpoch());
        due.partitions().stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .forEach(partition -> world.<Errors>askOnce(
                        coordinator.node(),
                        partition.partition(),
                        (terms, reply) -> terms.coordinator()
                                .ifPresentOrElse(
                                        group -> group.end(end, reply),
                                        () -> new Appends(world, terms.partition()).end(end, reply)),
                        Errors.NOT_LEADER_OR_FOLLOWER,
                        error -> answered(due, coordinator, partition, error)));
    }

    private void answered(MarkersDue due, ReplicaAccess coordinator, TopicPartition partition, Errors error) {
        if (coordinator.standsStill()) {
            world.cluster().time().after(STANDSTILL_MS, () -> answered(due, coordinator, partition, error));
            return;
        }
        boolean written = error == Errors.NONE || error == Errors.INVALID_PRODUCER_EPOCH;
        Set<TopicPartition> one = Set.of(partition);
        world.coordinator(coordinator)
                .ifPresent(term -> term.execute(new TransactionCommand.MarkersAnswered(
                        due.transactionalId(), due.ending(), written ? one : Set.of(), written ? Set.of() : one)));
    }
}
