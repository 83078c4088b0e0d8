package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.BrokerLink.ReplicaDirectory;
import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives every partition the replicas that its topic asks for (safety rule R6). It acts when a broker is lost, unregistered or
 * decommissioned. It also acts when brokers join while a topic has fewer replicas than its replication factor (C7). Healing is planned
 * before all other goals, in every mode and at every level.
 */
public final class HealingGoal {
    /** The most partitions that get new replicas at once for each {@link Purpose}, so that the cluster keeps serving. */
    public static final int MAX_AT_ONCE = 100;

    /** The steps that begin now. */
    final List<HealingStep> starting = new ArrayList<>();

    /** For brokers with several directories, where the new replicas go. */
    final Map<Integer, List<ReplicaDirectory>> directories = new HashMap<>();

    /** One planner for each partition that is being reassigned or lacks the replicas it should have, the urgent ones first. */
    final List<HealingPlanner> planners = new ArrayList<>();

    private final Map<Purpose, Integer> running = new EnumMap<>(Purpose.class);

    /** Why replicas are added. Each purpose has its own limit, so that slow growth never delays the replacement of a lost replica. */
    private enum Purpose {
        /**
         * Replaces a replica on a lost or decommissioned broker. The old replica stays assigned meanwhile, so there are more than wanted.
         */
        REPAIR,
        /** Reaches the replication factor, after brokers have joined or an operator has raised it. */
        GROWTH;

        static Purpose of(PartitionModel partition, List<Integer> target) {
            boolean adds = !Moves.original(partition.image).containsAll(target);
            return adds && target.size() <= partition.topic.wantedReplicas(partition.image) ? GROWTH : REPAIR;
        }
    }

    /** Plans all steps, and reserves their bytes in the model. */
    HealingGoal(ClusterModel cluster, Absences absences) {
        Roster roster = new Roster(cluster.image, absences);
        for (PartitionModel partition : cluster.partitions) {
            if (roster.needsLook(partition.topic, partition.image)) {
                planners.add(new HealingPlanner(partition, roster));
                if (Moves.onlyAdds(partition.image)) {
                    takeSlot(Purpose.of(partition, partition.image.replicas()));
                }
            }
        }
        // Urgent partitions are planned first, so that they get the disk space if it is scarce.
        planners.sort(Comparator.comparing(planner -> !planner.isUrgent()));
        HealingSites sites = new HealingSites(cluster, roster);
        planners.forEach(planner -> planner.plan(sites).ifPresent(target -> begin(planner, target, sites)));
    }

    /** Whether a round may find a partition to heal. This check costs much less than a round. */
    static boolean hasWork(MetadataImage image, Absences absences) {
        Roster roster = new Roster(image, absences);
        return image.topics().all().stream()
                .anyMatch(topic -> topic.partitions().stream().anyMatch(one -> roster.needsLook(topic, one)));
    }

    private void begin(HealingPlanner planner, List<Integer> target, HealingSites sites) {
        PartitionModel partition = planner.partition;
        PartitionImage image = partition.image;
        // The limit does not apply to a change of a running reassignment: dropping its target may be what makes room.
        if (!image.isReassigning() && !takeSlot(Purpose.of(partition, target))) {
            return;
        }
        starting.add(new HealingStep(
                partition.topic.id(),
                image.partition(),
                image.partitionEpoch(),
                planner.ordered(target, sites),
                planner.mover()));
        for (ReplicaModel replica : partition.replicas) {
            DirectoryModel directory = replica.directory;
            if (directory != null
                    && replica.broker.directories.size() > 1
                    && !image.replicas().contains(replica.broker.id)) {
                directories
                        .computeIfAbsent(replica.broker.id, _ -> new ArrayList<>())
                        .add(new ReplicaDirectory(partition.topic.name(), image.partition(), directory.load.path()));
            }
        }
    }

    private boolean takeSlot(Purpose purpose) {
        return running.merge(purpose, 1, Integer::sum) <= MAX_AT_ONCE;
    }

    /** Tells the brokers that stay in the cluster from those that are lost, decommissioned or unregistered. */
    static final class Roster {
        final MetadataImage image;
        final Absences absences;
        final Set<Integer> drained;

        /** How many brokers can hold replicas: all that are registered and not decommissioned, including fenced ones. */
        final int possible;

        private final boolean allStay;

        Roster(MetadataImage image, Absences absences) {
            this.image = image;
            this.absences = absences;
            drained = DrainedBrokers.of(image);
            possible = (int) image.brokers().keySet().stream()
                    .filter(id -> !drained.contains(id))
                    .count();
            allStay = drained.isEmpty() && absences.lost().isEmpty();
        }

        boolean isStaying(int id) {
            return !isLeaving(id) && !absences.lost().contains(id);
        }

        boolean isLeaving(int id) {
            return drained.contains(id) || !image.brokers().containsKey(id);
        }

        boolean needsLook(TopicImage topic, PartitionImage partition) {
            List<Integer> replicas = partition.replicas();
            if (partition.isReassigning() || replicas.size() != Math.min(topic.wantedReplicas(partition), possible)) {
                return true;
            }
            // A shortcut: a replica in the ISR is on a registered broker, so with a full ISR and allStay no replica has
            // to leave.
            return !(allStay && partition.isr().size() == replicas.size())
                    && !replicas.stream().allMatch(this::isStaying);
        }
    }
}
