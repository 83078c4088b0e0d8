package io.ottla.actors.simulation.balance;

import static io.ottla.actors.simulation.balance.BalanceRule.B1_ADD_BEFORE_REMOVING;
import static io.ottla.actors.simulation.balance.BalanceRule.B1_RACK_SPREAD_NEVER_FALLS;
import static io.ottla.actors.simulation.balance.BalanceRule.B2_WAIT_FOR_A_CURRENT_VIEW;
import static io.ottla.actors.simulation.balance.BalanceRule.B3_RESERVE_AT_THE_TARGET;
import static io.ottla.actors.simulation.balance.BalanceRule.B4_LEAVE_THE_OPERATORS_PLACEMENT;
import static io.ottla.actors.simulation.balance.BalanceRule.B5_EACH_MOVE_IS_PROGRESS;
import static io.ottla.actors.simulation.balance.BalanceRule.B6_WAIT_AFTER_A_RESTART;
import static io.ottla.actors.simulation.balance.BalanceRule.B7_CANCEL_FOR_A_LOST_TARGET;
import static io.ottla.actors.simulation.balance.BalanceRule.R13_NO_REPAIR_FILLS_A_DISK;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.BrokerLink.ReplicaDirectory;
import io.ottla.actors.controller.state.balance.BalanceOrders;
import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.actors.controller.state.balance.Goal;
import io.ottla.actors.controller.state.balance.HealingStep;
import io.ottla.actors.controller.state.balance.Move;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.balance.BalanceOrder;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;

/** Checks the {@link BalanceRule}s against what really is on the brokers, not against what the balancer believes. */
final class BalanceInvariants {
    /** The balancer's patience with an absent target, and time for some lost reports. */
    private static final long CANCEL_WITHIN_MS = 60_000;

    private final BalancedCluster cluster;
    private final Set<TopicIdPartition> placedByOperator = new HashSet<>();
    private final Map<Integer, Long> changedAtMs = new HashMap<>();
    private final Map<TopicIdPartition, Long> hopelessSinceMs = new HashMap<>();
    private long finishedMoves;
    private long lastMovingMs;

    BalanceInvariants(BalancedCluster cluster) {
        this.cluster = cluster;
    }

    long finishedMoves() {
        return finishedMoves;
    }

    /** When a replica was last under way, or a move last began. */
    long lastMovingMs() {
        return lastMovingMs;
    }

    void placedByOperator(TopicIdPartition partition) {
        placedByOperator.add(partition);
    }

    void ordered(BalanceOrder order, String argument) {
        if (order == BalanceOrder.UNPIN) {
            List<String> named = List.of(argument.split(", "));
            placedByOperator.removeIf(partition -> named.contains(partition.topic())
                    || named.contains(partition.topic() + ":" + partition.partition()));
        } else if (order == BalanceOrder.EXECUTE || order == BalanceOrder.DRAIN) {
            changedAtMs.clear();
        }
    }

    void controllerChanged() {
        cluster.brokers.keySet().forEach(id -> changedAtMs.put(id, cluster.nowMs));
        hopelessSinceMs.clear();
    }

    void committed(MetadataImage before, MetadataImage after) {
        after.brokers().forEach((id, broker) -> {
            if (!broker.equals(before.brokers().get(id))) {
                changedAtMs.put(id, cluster.nowMs);
            }
        });
        for (TopicIdPartition id : cluster.sizes.keySet()) {
            PartitionImage was = BalancedCluster.partition(before, id);
            PartitionImage is = BalancedCluster.partition(after, id);
            if (was.isReassigning() && !is.isReassigning()) {
                finishedMoves++;
                boolean sourceLeft = !is.replicas().containsAll(was.removingReplicas());
                B1_ADD_BEFORE_REMOVING.require(
                        !sourceLeft || is.isr().containsAll(is.replicas()), () -> was + " became " + is);
            }
        }
    }

    /** A round has decided, on these reports. */
    void planned(
            BalanceOrders orders,
            Map<Integer, List<ReplicaDirectory>> directories,
            Map<Integer, BalancedCluster.Report> reports) {
        Map<DiskBroker.Disk, Long> arriving = new HashMap<>();
        for (Move move : orders.start()) {
            Collection<Integer> awaited = awaited(move);
            for (int id : awaited) {
                B2_WAIT_FOR_A_CURRENT_VIEW.require(
                        reports.containsKey(id) && reports.get(id).finishedMoves() == finishedMoves,
                        () -> move + " without a current report of " + id);
                B6_WAIT_AFTER_A_RESTART.require(
                        cluster.nowMs - changedAtMs.getOrDefault(id, Long.MIN_VALUE / 2) >= BalancedCluster.SETTLE_MS,
                        () -> move + " just after a change of " + id);
            }
            if (move.kind() == Move.Kind.REPLICA) {
                arriving.merge(cluster.brokers.get(move.to()).disk(move.toPath()), move.bytes(), Long::sum);
            }
        }
        for (DiskBroker broker : cluster.brokers.values()) {
            for (DiskBroker.Disk disk : broker.disks) {
                long bytes = arriving.getOrDefault(disk, 0L);
                B3_RESERVE_AT_THE_TARGET.require(
                        bytes == 0 || disk.usedBytes() + outstanding(broker, disk) + bytes <= disk.totalBytes * 0.7,
                        () -> orders.start() + " would fill " + disk.path + " of " + broker.id);
            }
        }
        requireRoomForRepairs(orders.repairs(), directories);
        if (!directories.isEmpty()) {
            lastMovingMs = cluster.nowMs;
        }
    }

    private void requireRoomForRepairs(List<HealingStep> repairs, Map<Integer, List<ReplicaDirectory>> directories) {
        Map<DiskBroker.Disk, Long> arriving = new HashMap<>();
        for (HealingStep repair : repairs) {
            TopicIdPartition id = name(repair);
            PartitionImage partition = cluster.partition(id);
            for (int added : without(repair.target(), partition.replicas())) {
                DiskBroker broker = cluster.brokers.get(added);
                DiskBroker.Disk disk = directories.getOrDefault(added, List.of()).stream()
                        .filter(place -> place.topic().equals(id.topic()) && place.partition() == id.partition())
                        .map(place -> broker.disk(place.path()))
                        .findAny()
                        .orElse(broker.disks.get(0));
                long bytes = disk.usedBytes()
                        + outstanding(broker, disk)
                        + arriving.merge(disk, cluster.sizes.get(id), Long::sum);
                boolean mayPass = id.topic().startsWith("_")
                        || (partition.isr().size() == 1 && partition.replicas().size() > 2);
                long limit = mayPass || cluster.sizes.get(id) == 0
                        ? disk.totalBytes - Math.min(disk.totalBytes / 10, 4L << 30)
                        : (long) (disk.totalBytes
                                / 100.0
                                * BalanceSettings.of(BrokerSettings.defaults(), cluster.image)
                                        .highPercent());
                R13_NO_REPAIR_FILLS_A_DISK.require(
                        bytes <= limit, () -> repair + " would fill " + disk.path + " of " + added);
            }
        }
    }

    private TopicIdPartition name(HealingStep repair) {
        return new TopicIdPartition(
                repair.topicId(),
                repair.partition(),
                cluster.image.topics().name(repair.topicId()).orElseThrow());
    }

    private Collection<Integer> awaited(Move move) {
        return move.goal() == Goal.DISK || move.goal() == Goal.DRAIN
                ? List.of(move.from(), move.to())
                : cluster.image.brokers().keySet().stream()
                        .filter(id -> !DrainedBrokers.of(cluster.image).contains(id))
                        .toList();
    }

    /** The bytes that moves under way have yet to bring. */
    private long outstanding(DiskBroker broker, DiskBroker.Disk disk) {
        long bytes = 0;
        for (Map.Entry<TopicIdPartition, DiskBroker.Replica> entry : broker.replicas.entrySet()) {
            DiskBroker.Replica replica = entry.getValue();
            boolean arrives = cluster.partition(entry.getKey()).addingReplicas().contains(broker.id);
            bytes += arrives && replica.disk == disk ? cluster.sizes.get(entry.getKey()) - replica.bytes : 0;
            bytes += replica.movingTo == disk ? replica.bytes - replica.copied : 0;
        }
        return bytes;
    }

    /** The writer has begun these moves on this metadata; {@code late} if it has changed since their round. */
    void began(MetadataImage before, List<Move> moves, boolean late) {
        Map<Integer, Integer> replicas = BalancedCluster.count(before, BalanceInvariants::target);
        Map<Integer, Integer> firsts =
                BalancedCluster.count(before, one -> target(one).subList(0, 1));
        for (Move move : moves) {
            lastMovingMs = cluster.nowMs;
            B2_WAIT_FOR_A_CURRENT_VIEW.require(
                    awaited(move).stream().allMatch(id -> before.liveBroker(id).isPresent())
                            && (move.goal() == Goal.DISK || move.goal() == Goal.DRAIN || !isHealing(before)),
                    () -> move + " while a broker is down or healing runs");
            Map<Integer, Integer> counts = move.goal() == Goal.LEADERS ? firsts : replicas;
            int gap = counts.get(move.from()) - counts.get(move.to());
            boolean progress = switch (move.goal()) {
                case REPLICAS -> gap > 1;
                case LEADERS -> gap > 0;
                case RACKS -> racks(before, move, true) > racks(before, move, false);
                case DISK -> move.bytes() > 0;
                case DRAIN, REPAIR -> true;
            };
            B5_EACH_MOVE_IS_PROGRESS.require(progress || late, () -> move + " with the counts " + counts);
            B1_RACK_SPREAD_NEVER_FALLS.require(racks(before, move, true) >= racks(before, move, false), move::toString);
            counts.merge(move.from(), -1, Integer::sum);
            counts.merge(move.to(), 1, Integer::sum);
        }
    }

    private static boolean isHealing(MetadataImage image) {
        return image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(one -> one.isMovedBy(Mover.HEALING) || one.isMovedBy(Mover.DECOMMISSION));
    }

    private long racks(MetadataImage image, Move move, boolean afterIt) {
        return BalancedCluster.partition(image, new TopicIdPartition(move.topicId(), move.partition(), move.topic()))
                .replicas()
                .stream()
                .map(id -> afterIt && id == move.from() && move.kind() == Move.Kind.REPLICA ? move.to() : id)
                .map(id -> cluster.brokers.get(id).rack.orElse("alone-" + id))
                .distinct()
                .count();
    }

    /** The writer has decided a round's orders. */
    void rebalanced(MetadataImage before, MetadataImage after, List<HealingStep> repairs) {
        List<TopicIdPartition> repaired = repairs.stream().map(this::name).toList();
        for (TopicIdPartition id : cluster.sizes.keySet()) {
            PartitionImage was = BalancedCluster.partition(before, id);
            PartitionImage is = BalancedCluster.partition(after, id);
            if (!was.replicas().equals(is.replicas()) && !repaired.contains(id)) {
                B4_LEAVE_THE_OPERATORS_PLACEMENT.require(
                        !placedByOperator.contains(id) && !was.isMovedBy(Mover.OPERATOR), () -> was + " became " + is);
                boolean oneForOne =
                        is.addingReplicas().size() == 1 && is.removingReplicas().size() == 1;
                B1_ADD_BEFORE_REMOVING.require(
                        was.isReassigning()
                                || (is.replicas().containsAll(was.replicas()) && (oneForOne || !is.isReassigning())),
                        () -> was + " became " + is);
                B7_CANCEL_FOR_A_LOST_TARGET.require(
                        !was.isReassigning() || is.replicas().equals(without(was.replicas(), was.addingReplicas())),
                        () -> "the original replicas of " + was + " did not stay: " + is);
            }
        }
    }

    void stepped() {
        for (TopicIdPartition id : cluster.sizes.keySet()) {
            PartitionImage partition = cluster.partition(id);
            if (partition.isReassigning()) {
                lastMovingMs = cluster.nowMs;
            }
            if (partition.isMovedBy(Mover.BALANCER) && partition.hasLeader() && isHopeless(id, partition)) {
                long sinceMs = hopelessSinceMs.computeIfAbsent(id, unused -> cluster.nowMs);
                B7_CANCEL_FOR_A_LOST_TARGET.require(
                        cluster.nowMs - sinceMs <= CANCEL_WITHIN_MS, () -> partition + " goes on");
            } else {
                hopelessSinceMs.remove(id);
            }
        }
    }

    private boolean isHopeless(TopicIdPartition id, PartitionImage partition) {
        DiskBroker target = cluster.brokers.get(partition.addingReplicas().get(0));
        boolean complete =
                partition.isr().contains(target.id) || partition.elr().contains(target.id);
        return !complete && (!target.up || target.replicas.get(id).disk.percent() > 80);
    }

    private static List<Integer> target(PartitionImage partition) {
        return without(partition.replicas(), partition.removingReplicas());
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).toList();
    }
}
