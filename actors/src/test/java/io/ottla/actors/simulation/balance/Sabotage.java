package io.ottla.actors.simulation.balance;

import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.state.balance.BalanceOrders;
import io.ottla.actors.controller.state.balance.Goal;
import io.ottla.actors.controller.state.balance.Move;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicIdPartition;
import org.pcollections.PMap;

/** Breaks {@link BalanceRule}s, by changing what the balancer sees or what becomes of its orders. */
record Sabotage(BalancedCluster cluster, Set<BalanceRule> broken) {
    List<MetadataEvent> events(List<MetadataEvent> events) {
        return events.stream()
                .map(event -> event instanceof MetadataEvent.PartitionsChanged changed
                        ? new MetadataEvent.PartitionsChanged(
                                changed.changes().stream().map(this::change).toList())
                        : event)
                .toList();
    }

    private PartitionChange change(PartitionChange change) {
        List<Integer> removed = change.removingReplicas().orElse(List.of());
        boolean atOnce = broken.contains(BalanceRule.B1_ADD_BEFORE_REMOVING)
                && change.mover().equals(Optional.of(Mover.BALANCER))
                && !removed.contains(change.leader());
        UnaryOperator<List<Integer>> left = all ->
                all.stream().filter(id -> !atOnce || !removed.contains(id)).toList();
        return new PartitionChange(
                change.topicId(),
                change.partition(),
                change.leader(),
                change.newLeaderEpoch(),
                left.apply(change.isr()),
                change.elr(),
                change.lastKnownLeader(),
                change.replicas().map(left),
                change.addingReplicas(),
                change.removingReplicas().map(left),
                change.emptied(),
                change.copies(),
                change.mover(),
                change.pinned().filter(pin -> !broken.contains(BalanceRule.B4_LEAVE_THE_OPERATORS_PLACEMENT)),
                Optional.empty());
    }

    MetadataImage seen(MetadataImage image) {
        if (!broken.contains(BalanceRule.B1_RACK_SPREAD_NEVER_FALLS)) {
            return image;
        }
        PMap<Integer, BrokerImage> brokers = image.brokers();
        for (BrokerImage one : image.brokers().values()) {
            brokers = brokers.plus(
                    one.id(),
                    new BrokerImage(
                            one.id(),
                            one.epoch(),
                            one.incarnation(),
                            one.host(),
                            one.port(),
                            Optional.empty(),
                            one.control(),
                            one.quorumDirectoryId(),
                            one.logDirs(),
                            one.fenced(),
                            one.inControlledShutdown(),
                            one.endpoints()));
        }
        return new MetadataImage(
                image.sequenceNr(),
                image.controllerId(),
                image.controllerEpoch(),
                brokers,
                image.brokerless(),
                image.topics(),
                image.configs(),
                image.nextProducerId(),
                image.features(),
                image.security(),
                image.tiers());
    }

    long changeTime(long nowMs) {
        return broken.contains(BalanceRule.B6_WAIT_AFTER_A_RESTART) ? nowMs - BalancedCluster.SETTLE_MS : nowMs;
    }

    BalancedCluster.Report old(BalancedCluster.Report report) {
        LoadReport load = report.load();
        return broken.contains(BalanceRule.B2_WAIT_FOR_A_CURRENT_VIEW)
                ? new BalancedCluster.Report(
                        new LoadReport(
                                load.brokerId(),
                                load.incarnation(),
                                cluster.image.sequenceNr(),
                                load.directories(),
                                load.topics()),
                        report.finishedMoves())
                : report;
    }

    long size(DiskBroker broker, TopicIdPartition partition) {
        return broken.contains(BalanceRule.B3_RESERVE_AT_THE_TARGET)
                ? cluster.sizes.get(partition)
                : broker.replicas.get(partition).bytes;
    }

    BalanceOrders orders(BalanceOrders orders) {
        return new BalanceOrders(
                cluster.image,
                orders.repairs(),
                orders.start().stream().map(this::move).toList(),
                broken.contains(BalanceRule.B7_CANCEL_FOR_A_LOST_TARGET) ? List.of() : orders.cancel(),
                orders.run(),
                orders.electsLeaders());
    }

    private Move move(Move move) {
        if (!broken.contains(BalanceRule.B5_EACH_MOVE_IS_PROGRESS) || move.goal() != Goal.REPLICAS) {
            return move;
        }
        List<Integer> present = cluster.partition(new TopicIdPartition(move.topicId(), move.partition(), move.topic()))
                .replicas();
        int fullest = cluster.replicas().entrySet().stream()
                .filter(count -> !present.contains(count.getKey()))
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
        return new Move(
                move.goal(), move.topicId(), move.topic(), move.partition(), move.from(), fullest, "", "/disk0", 0, "");
    }
}
