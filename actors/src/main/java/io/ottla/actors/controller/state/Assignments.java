package io.ottla.actors.controller.state;

import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.controller.state.placement.Placement;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** Makes the replica assignments of new partitions with {@link Placement}, and checks manual assignments. */
final class Assignments {
    private final MetadataImage image;
    private final BrokerLoads loads;

    Assignments(MetadataImage image, BrokerLoads loads) {
        this.loads = loads;
        this.image = image;
    }

    /**
     * Places new partitions on the registered brokers, including fenced ones. A replica on a fenced broker stays outside the ISR until the
     * broker has returned and caught up.
     *
     * @param clamped whether to place fewer replicas than asked for if too few brokers are registered (safety rule C7)
     */
    List<List<Integer>> place(int count, int replicationFactor, boolean clamped, int start) {
        if (replicationFactor < 1 || replicationFactor > Short.MAX_VALUE) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        List<Placement.Site> active = sites(true);
        List<Placement.Site> asleep = sites(false);
        if (active.isEmpty()) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICATION_FACTOR,
                    anyCordoned()
                            ? "All brokers are currently fenced, or have all their log directories cordoned."
                            : "All brokers are currently fenced.");
        }
        int known = active.size() + asleep.size();
        if (replicationFactor > known && !clamped) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICATION_FACTOR,
                    "Unable to replicate the partition " + replicationFactor
                            + " time(s): The target replication factor of " + replicationFactor
                            + " cannot be reached because only " + known + " broker(s) are registered"
                            + (anyCordoned() ? " and have a log directory that is not cordoned." : "."));
        }
        int copies = Math.min(replicationFactor, known);
        Placement placement = new Placement(withRoom(active, copies), asleep);
        List<List<Integer>> placed =
                placement.place(count, copies, placement.emptiestStart(count, copies, start, loads));
        placed.forEach(loads::placed);
        return placed;
    }

    /** Leaves out the brokers whose disks are full, as long as the others give as many replicas and racks. */
    private List<Placement.Site> withRoom(List<Placement.Site> active, int copies) {
        List<Placement.Site> roomy = active.stream()
                .filter(site -> !loads.disks().isFull(image, site.brokerId()))
                .toList();
        return roomy.size() >= copies && racks(roomy) >= Math.min(copies, racks(active)) ? roomy : active;
    }

    private static long racks(List<Placement.Site> sites) {
        return sites.stream().map(Placement.Site::failureDomain).distinct().count();
    }

    private boolean anyCordoned() {
        return image.brokers().keySet().stream().anyMatch(this::isCordoned);
    }

    private boolean isCordoned(int broker) {
        return loads.disks().isCordoned(image, broker);
    }

    /** Refuses new replicas on a broker whose directories are all cordoned (KIP-1066). */
    void checkOpen(List<Integer> added) {
        added.stream().filter(this::isCordoned).findFirst().ifPresent(id -> {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "The manual partition assignment includes broker " + id
                            + ", but all its log directories are cordoned.");
        });
    }

    /** The brokers that may get replicas: either the active ones, or those that are fenced or in controlled shutdown. */
    private List<Placement.Site> sites(boolean active) {
        BrokerStates brokers = new BrokerStates(image);
        Set<Integer> drained = DrainedBrokers.of(image);
        return image.brokers().values().stream()
                .filter(broker -> brokers.isActive(broker.id()) == active && !drained.contains(broker.id()))
                .filter(broker -> !isCordoned(broker.id()))
                .map(broker -> new Placement.Site(broker.id(), broker.rack()))
                .toList();
    }

    /** Checks the assignments of a new topic: partitions 0 to n-1, all with the same number of known brokers. */
    List<List<Integer>> manual(Map<Integer, List<Integer>> given) {
        List<List<Integer>> result = new ArrayList<>(given.size());
        for (int partition = 0; partition < given.size(); partition++) {
            List<Integer> replicas = given.get(partition);
            if (replicas == null) {
                throw new CommandRejectedException(
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        "partitions should be a consecutive 0-based integer sequence");
            }
            result.add(replicas);
        }
        return manual(
                result, given.size(), given.size() == 0 ? 0 : result.get(0).size());
    }

    /** Checks the assignments of {@code count} further partitions. */
    List<List<Integer>> manual(List<List<Integer>> given, int count, int replicationFactor) {
        if (given.size() != count) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "Attempted to add " + count + " additional partition(s), but only " + given.size()
                            + " assignment(s) were specified.");
        }
        given.forEach(replicas -> check(replicas, replicationFactor));
        return given;
    }

    private void check(List<Integer> replicas, int replicationFactor) {
        check(replicas);
        checkOpen(replicas);
        if (replicas.size() != replicationFactor) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "The manual partition assignment " + replicas + " has " + replicas.size()
                            + " replica(s), but the others have " + replicationFactor + ".");
        }
        if (replicas.stream().noneMatch(new BrokerStates(image)::isActive)) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "All brokers specified in the manual partition assignment " + replicas
                            + " are fenced or in controlled shutdown.");
        }
    }

    /** Checks that these are known brokers, each of them once. */
    void check(List<Integer> replicas) {
        if (replicas.isEmpty()) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "The manual partition assignment includes an empty replica list.");
        }
        if (new HashSet<>(replicas).size() != replicas.size()) {
            throw new CommandRejectedException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "The manual partition assignment includes the same broker more than once: " + replicas);
        }
        for (int id : replicas) {
            if (!image.brokers().containsKey(id)) {
                throw new CommandRejectedException(
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        "The manual partition assignment includes broker " + id
                                + ", but no such broker is registered.");
            }
        }
    }
}
