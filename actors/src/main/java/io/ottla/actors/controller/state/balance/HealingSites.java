package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.state.balance.HealingGoal.Roster;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the broker for each replica that healing adds: one with room, in a rack that the partition lacks, and with the least load. */
final class HealingSites {
    private final ClusterModel cluster;
    private final Roster roster;
    private final List<BrokerModel> sites;

    /** The weight of an average replica; at least 1. */
    private final double meanWeight;

    HealingSites(ClusterModel cluster, Roster roster) {
        this.cluster = cluster;
        this.roster = roster;
        sites = cluster.brokers.stream().filter(broker -> broker.active).toList();
        double weight =
                cluster.brokers.stream().mapToDouble(broker -> broker.weight).sum();
        long replicas =
                cluster.brokers.stream().mapToLong(broker -> broker.replicas).sum();
        meanWeight = Math.max(1, weight / Math.max(1, replicas));
    }

    /**
     * Adds up to {@code count} replicas to the model, and returns their brokers. It adds fewer if too few brokers can take one.
     *
     * @param neighbours the brokers whose racks the new replicas should avoid
     * @param urgent whether the new replicas may fill a disk beyond the upper mark
     */
    List<Integer> choose(PartitionModel partition, int count, List<Integer> neighbours, boolean urgent) {
        List<Integer> chosen = new ArrayList<>();
        BitSet racks = new BitSet();
        neighbours.forEach(id -> cluster.broker(id).ifPresent(broker -> racks.set(broker.rack)));
        while (chosen.size() < count && partition.image.isr().stream().anyMatch(cluster::tellsSizes)) {
            BrokerModel best = best(partition, racks, false);
            best = best == null && urgent ? best(partition, racks, true) : best;
            if (best == null) {
                break;
            }
            add(partition, best);
            racks.set(best.rack);
            chosen.add(best.id);
        }
        return chosen;
    }

    private @Nullable BrokerModel best(PartitionModel partition, BitSet racks, boolean urgent) {
        BrokerModel best = null;
        int bestRank = Integer.MAX_VALUE;
        double bestCost = 0;
        for (BrokerModel site : sites) {
            // A broker without a rack may really be in a used rack, so it ranks behind one in an unused rack.
            // A vacated broker is the last resort.
            int rank = (site.vacated ? 3 : 0) + (racks.get(site.rack) ? 2 : (site.lacksRack ? 1 : 0));
            // How much the replica would raise the sum of squares of the brokers' replica counts and weights. Weights
            // are measured in average replicas.
            double cost = site.replicas + site.weight / meanWeight * (partition.weight() / meanWeight);
            if ((rank < bestRank || (rank == bestRank && cost < bestCost))
                    && !has(partition, site)
                    && fits(partition, site, urgent)) {
                best = site;
                bestRank = rank;
                bestCost = cost;
            }
        }
        return best;
    }

    private static boolean has(PartitionModel partition, BrokerModel site) {
        return partition.on(site) != null || partition.image.replicas().contains(site.id);
    }

    private boolean fits(PartitionModel partition, BrokerModel site, boolean urgent) {
        // An empty replica takes no space, so it may go to a disk above the upper mark.
        boolean mayPassMark = urgent || partition.bytes == 0;
        DirectoryModel directory = site.roomiestForRepair(mayPassMark);
        return directory != null && partition.bytesToReserve() <= directory.roomForRepair(mayPassMark);
    }

    private void add(PartitionModel partition, BrokerModel site) {
        ReplicaModel replica = new ReplicaModel(partition, site);
        replica.moved = true;
        partition.replicas.add(replica);
        site.replicas++;
        site.weight += partition.weight();
        DirectoryModel directory = site.roomiestForRepair(false);
        if (directory == null || directory.roomForRepair(false) < partition.bytesToReserve()) {
            directory = site.roomiestForRepair(true);
        }
        if (directory != null) {
            replica.directory = directory;
            directory.reserve(partition.bytesToReserve());
        }
    }

    /** Why {@link #choose} found no broker. Empty if every active broker has the partition already, or if a size is not yet known. */
    Optional<HealingObstacle> obstacle(PartitionModel partition) {
        List<BrokerModel> others =
                sites.stream().filter(site -> !has(partition, site)).toList();
        if (others.isEmpty() || others.stream().anyMatch(site -> !cluster.tellsSizes(site.id))) {
            return Optional.empty();
        }
        List<DirectoryModel> open = others.stream()
                .flatMap(site -> site.directories.stream())
                .filter(DirectoryModel::isOpen)
                .toList();
        if (open.isEmpty()) {
            return Optional.of(HealingObstacle.NO_DIRECTORY);
        }
        boolean known = partition.image.isr().stream().anyMatch(cluster::tellsSizes)
                && open.stream().noneMatch(directory -> directory.awaitsUnknownBytes);
        return known ? Optional.of(HealingObstacle.NO_ROOM) : Optional.empty();
    }

    /** Whether the directory of the new replica on {@code target} has failed, or is fuller than healing may make it. */
    boolean hasOverflown(PartitionModel partition, int target, boolean urgent) {
        return cluster.broker(target)
                .map(partition::on)
                .map(replica -> replica.directory)
                .filter(directory ->
                        directory.load.failed() || directory.isBeyondRepairs(urgent || partition.bytes == 0))
                .isPresent();
    }

    /**
     * Orders the target replicas to spread the preferred leaders. The preferred leader changes if its broker is not in the target. It also
     * changes if that broker has more than its share of preferred leaders, and an added broker has at least two fewer.
     */
    List<Integer> withLeader(List<Integer> before, List<Integer> target) {
        int first = before.get(0);
        boolean stays = target.contains(first);
        int idlest = target.stream()
                .filter(id -> !stays || !before.contains(id))
                .min(Comparator.comparingInt(this::leaders))
                .orElse(first);
        boolean hasItsShare = (long) leaders(first) * roster.possible <= cluster.partitions.size();
        if (stays && (leaders(first) - leaders(idlest) < 2 || hasItsShare)) {
            return target;
        }
        cluster.broker(first).ifPresent(broker -> broker.leaders--);
        cluster.broker(idlest).ifPresent(broker -> broker.leaders++);
        List<Integer> order = new ArrayList<>(target);
        order.remove(Integer.valueOf(idlest));
        order.add(0, idlest);
        return order;
    }

    private int leaders(int id) {
        return cluster.broker(id).map(broker -> broker.leaders).orElse(0);
    }
}
