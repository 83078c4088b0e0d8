package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.balance.BalanceOrders;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.controller.state.balance.Cancels;
import io.ottla.actors.controller.state.balance.HealingStep;
import io.ottla.actors.controller.state.balance.Move;
import io.ottla.actors.controller.state.balance.ReplicaKey;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.upkeep.LeaderBalance;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Turns an operator's orders and the balancer's rounds into events. A round was planned on older metadata, so each move is checked again. */
public final class BalanceDecisions {
    private final PartitionRules defaults;

    /**
     * The sequence number of the image on which moves last began. A round that has not seen those moves is refused, because it would begin
     * too many (safety rule B3).
     */
    private long lastStartAt = -1;

    /**
     * The command that carries a round's orders. It never leaves the controller's node.
     *
     * @param begun is told the moves that began, once they are committed
     */
    public record Rebalance(BalanceOrders orders, Consumer<List<Move>> begun) implements Controller.Internal {}

    BalanceDecisions(PartitionRules defaults) {
        this.defaults = defaults;
    }

    EventsAndReply rebalance(MetadataImage image, Rebalance command) {
        BalanceOrders orders = command.orders();
        MetadataImage basis = orders.basis();
        if (basis.controllerEpoch() != image.controllerEpoch() || basis.sequenceNr() <= lastStartAt) {
            return new EventsAndReply(List.of(), _ -> {});
        }
        List<MetadataEvent> events = new ArrayList<>(isAsPlanned(image, basis) ? repairs(image, orders) : List.of());
        if (!events.isEmpty()) {
            lastStartAt = image.sequenceNr();
        }
        EventsAndReply balanced = balance(MetadataReplay.replay(image, events), command, image.sequenceNr());
        events.addAll(balanced.events());
        return new EventsAndReply(events, balanced.reply());
    }

    private List<MetadataEvent> repairs(MetadataImage image, BalanceOrders orders) {
        List<PartitionChange> changes = new ArrayList<>();
        for (HealingStep repair : orders.repairs()) {
            find(image, repair.topicId(), repair.partition())
                    .filter(now -> now.partitionEpoch() == repair.partitionEpoch())
                    .flatMap(now -> Moves.begin(draft(image, repair.topicId(), now), now, repair.target())
                            .movedBy(repair.mover())
                            .change())
                    .ifPresent(changes::add);
        }
        return PartitionSweep.event(changes);
    }

    private EventsAndReply balance(MetadataImage image, Rebalance command, long committedNr) {
        BalanceOrders orders = command.orders();
        List<PartitionChange> changes = new ArrayList<>();
        orders.cancel().forEach(key -> cancel(image, key).ifPresent(changes::add));
        List<Move> begun = new ArrayList<>();
        List<MetadataEvent> ofRun = new ArrayList<>();
        if (isAsPlanned(image, orders.basis())) {
            for (Move move : orders.start()) {
                begin(image, orders, move).ifPresent(change -> {
                    changes.add(change);
                    begun.add(move);
                });
            }
            ofRun.addAll(orders.run().storedIn(image));
        }
        if (!begun.isEmpty()) {
            lastStartAt = committedNr;
        }
        List<MetadataEvent> events = new ArrayList<>(PartitionSweep.event(changes));
        events.addAll(ofRun);
        if (!ofRun.isEmpty() && orders.electsLeaders() && !orders.run().isActive()) {
            // The run ends. Elect the preferred leaders that healing may have changed now, and not at the next leader
            // balance.
            events.addAll(new LeaderBalance(defaults).round(MetadataReplay.replay(image, events)));
        }
        return new EventsAndReply(events, _ -> command.begun().accept(begun));
    }

    /** Whether no broker, no setting of a broker, no order and no level has changed since the basis (safety rule B2). */
    public static boolean isAsPlanned(MetadataImage image, MetadataImage basis) {
        Stream<ConfigResource> ofBrokers = Stream.concat(
                        Stream.of(""), image.brokers().keySet().stream().map(String::valueOf))
                .map(name -> new ConfigResource(ConfigResource.Type.BROKER, name));
        return image.brokers().equals(basis.brokers())
                && image.features().equals(basis.features())
                && Stream.concat(ofBrokers, Stream.of(BalanceRun.PLACE))
                        .allMatch(resource -> image.config(resource).equals(basis.config(resource)));
    }

    private Optional<PartitionChange> begin(MetadataImage image, BalanceOrders orders, Move move) {
        List<Integer> planned = find(orders.basis(), move.topicId(), move.partition())
                .map(PartitionImage::replicas)
                .orElse(List.of());
        return find(image, move.topicId(), move.partition())
                .filter(now -> now.replicas().equals(planned)
                        && !now.isReassigning()
                        && !now.pinned()
                        && planned.contains(move.from())
                        && planned.contains(move.to()) == (move.kind() == Move.Kind.LEADER)
                        && planned.stream()
                                .allMatch(id -> now.isr().contains(id)
                                        || (id == move.from() && move.goal().freesDisk())))
                .flatMap(now -> {
                    PartitionDraft draft = draft(image, move.topicId(), now);
                    return move.kind() == Move.Kind.LEADER
                            ? lead(draft, planned, move, orders.electsLeaders())
                            : copy(draft, planned, move);
                });
    }

    private static Optional<PartitionChange> lead(
            PartitionDraft draft, List<Integer> replicas, Move move, boolean elects) {
        List<Integer> order = new ArrayList<>(replicas);
        Collections.swap(order, 0, order.indexOf(move.to()));
        draft.assigned(order, List.of(), List.of());
        return (elects ? draft.preferFirstIfRested() : draft).change();
    }

    /**
     * Begins the reassignment. The new replica is listed just before the one that it replaces, so the order of preference is the same
     * whether the move completes or is cancelled.
     */
    private static Optional<PartitionChange> copy(PartitionDraft draft, List<Integer> replicas, Move move) {
        List<Integer> all = new ArrayList<>(replicas);
        all.add(all.indexOf(move.from()), move.to());
        return draft.assigned(all, List.of(move.to()), List.of(move.from()))
                .movedBy(Mover.BALANCER)
                .change();
    }

    private Optional<PartitionChange> cancel(MetadataImage image, ReplicaKey key) {
        return find(image, key.topicId(), key.partition())
                .filter(now -> now.isMovedBy(Mover.BALANCER)
                        && now.addingReplicas().contains(key.broker())
                        && Cancels.isSafe(now))
                .flatMap(now -> draft(image, key.topicId(), now)
                        .assigned(Moves.original(now), List.of(), List.of())
                        .change());
    }

    private static Optional<PartitionImage> find(MetadataImage image, Uuid topicId, int partition) {
        return image.topics().topic(topicId).flatMap(topic -> topic.partition(partition));
    }

    private PartitionDraft draft(MetadataImage image, Uuid topicId, PartitionImage partition) {
        String topic = image.topics().name(topicId).orElseThrow();
        return new PartitionDraft(topicId, partition, defaults.of(image, topic), new BrokerStates(image));
    }
}
