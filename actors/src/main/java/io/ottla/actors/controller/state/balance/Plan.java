package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.balance.BalanceStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The moves that the goals ask for, in order. Each is applied to the model at once, so the next one sees its result. */
final class Plan {
    final ClusterModel cluster;
    final List<Move> moves = new ArrayList<>();
    final List<BalanceStatus.Unmet> unmet = new ArrayList<>();

    private final Set<ReplicaKey> cooling;
    private final List<Runnable> undo = new ArrayList<>();

    /** An empty plan. A partition neither leaves nor goes to a broker for which {@code cooling} has its key. */
    Plan(ClusterModel cluster, Set<ReplicaKey> cooling) {
        this.cluster = cluster;
        this.cooling = cooling;
    }

    /** Whether the balancer may take this replica off its broker. */
    boolean mayLeave(ReplicaModel replica) {
        return replica.partition.free && isAtRest(replica);
    }

    /**
     * Whether this replica may go to another broker to free its disk. Unlike {@link #mayLeave}, this allows a replica that its full disk or
     * failed log keeps out of the ISR, if all other replicas are in sync.
     */
    boolean mayLeaveDisk(ReplicaModel replica) {
        PartitionImage image = replica.partition.image;
        boolean lagsAlone = replica.partition.open
                && !image.isReassigning()
                && image.hasLeader()
                && image.isr().size() == image.replicas().size() - 1
                && replica.isStranded();
        return (replica.partition.free || lagsAlone) && isAtRest(replica);
    }

    private boolean isAtRest(ReplicaModel replica) {
        return !replica.partition.repairing
                && !replica.moved
                && replica.broker.usable
                && !isCooling(replica.partition, replica.broker);
    }

    /** Whether this replica may go to that broker: the racks allow it, and a directory there has room. */
    boolean fits(ReplicaModel replica, BrokerModel target) {
        PartitionModel partition = replica.partition;
        return partition.on(target) == null
                && partition.racksAllow(replica.broker.rack, target.rack)
                && !(target.lacksRack && isOnlyOneInItsRack(replica))
                && partition.bytes <= target.room()
                && !partition.image.removingReplicas().contains(target.id)
                && !isCooling(partition, target);
    }

    /** Such a replica must not move to a broker without a rack, which may really be in a rack that the partition uses already. */
    private static boolean isOnlyOneInItsRack(ReplicaModel replica) {
        return replica.partition.replicas.size() > 1 && replica.partition.replicasIn(replica.broker.rack) == 1;
    }

    boolean isCooling(PartitionModel partition, BrokerModel broker) {
        return !cooling.isEmpty() && cooling.contains(partition.keyOn(broker.id));
    }

    /** Moves a replica to the emptiest directory of a broker where it {@link #fits}. */
    void move(Goal goal, ReplicaModel replica, BrokerModel target, String reason) {
        move(goal, replica, Objects.requireNonNull(target.emptiest()), reason);
    }

    /** Moves a replica to this directory, of its own broker or another. */
    void move(Goal goal, ReplicaModel replica, DirectoryModel target, String reason) {
        BrokerModel source = replica.broker;
        DirectoryModel left = replica.directory;
        PartitionModel partition = replica.partition;
        add(goal, partition, source, target.broker, left == null ? "" : left.load.path(), target.load.path(), reason);
        count(replica, left, target, 1);
        replica.broker = target.broker;
        replica.directory = target;
        replica.moved = true;
        undo.add(() -> {
            replica.broker = source;
            replica.directory = left;
            replica.moved = false;
            count(replica, left, target, -1);
        });
    }

    /** Updates the counts and bytes of source and target; a sign of -1 undoes that. The replica must still name its source broker. */
    private static void count(ReplicaModel replica, @Nullable DirectoryModel left, DirectoryModel target, int sign) {
        int first = replica.partition.replicas.get(0) == replica ? sign : 0;
        replica.broker.replicas -= sign;
        replica.broker.leaders -= first;
        replica.broker.weight -= sign * replica.partition.weight();
        target.broker.weight += sign * replica.partition.weight();
        target.broker.replicas += sign;
        target.broker.leaders += first;
        target.reserve(sign * replica.partition.bytes);
        if (left != null) {
            left.usedBytes -= sign * replica.localBytes;
        }
    }

    /** Makes this replica the preferred leader of its partition. */
    void lead(ReplicaModel replica, String reason) {
        ReplicaModel first = replica.partition.replicas.get(0);
        add(Goal.LEADERS, replica.partition, first.broker, replica.broker, "", "", reason);
        swap(first, replica);
        undo.add(() -> swap(replica, first));
    }

    private static void swap(ReplicaModel first, ReplicaModel next) {
        Collections.swap(first.partition.replicas, 0, first.partition.replicas.indexOf(next));
        first.broker.leaders--;
        next.broker.leaders++;
    }

    private void add(
            Goal goal,
            PartitionModel partition,
            BrokerModel from,
            BrokerModel to,
            String fromPath,
            String toPath,
            String reason) {
        moves.add(new Move(
                goal,
                partition.topic.id(),
                partition.topic.name(),
                partition.image.partition(),
                from.id,
                to.id,
                fromPath,
                toPath,
                goal == Goal.LEADERS ? 0 : partition.bytes,
                reason));
    }

    /** Takes back all but the first {@code count} moves. */
    void keepFirst(int count) {
        while (moves.size() > count) {
            moves.remove(moves.size() - 1);
            undo.remove(undo.size() - 1).run();
        }
    }

    void cannotMeet(Goal goal, String why) {
        unmet.add(new BalanceStatus.Unmet(goal.label(), why));
    }
}
