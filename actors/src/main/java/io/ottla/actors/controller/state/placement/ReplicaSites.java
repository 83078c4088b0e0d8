package io.ottla.actors.controller.state.placement;

import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The brokers that can take a replica of a partition that exists, those with room and the fewest replicas first. */
public final class ReplicaSites {
    private final MetadataImage image;
    private final List<BrokerImage> sites;
    private final int possible;
    private final Map<Integer, Integer> loads = new HashMap<>();
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final Set<Integer> full = new HashSet<>();
    private int partitions;

    public ReplicaSites(MetadataImage image, Set<Integer> drained, KnownDisks disks) {
        this.image = image;
        BrokerStates states = new BrokerStates(image);
        sites = image.brokers().values().stream()
                .filter(broker -> states.isActive(broker.id()) && !drained.contains(broker.id()))
                .filter(broker -> !disks.isCordoned(image, broker.id()))
                .toList();
        sites.stream()
                .map(BrokerImage::id)
                .filter(id -> disks.isFull(image, id))
                .forEach(full::add);
        possible = (int) image.brokers().keySet().stream()
                .filter(id -> !drained.contains(id))
                .count();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                partition.replicas().forEach(id -> loads.merge(id, 1, Integer::sum));
                leaders.merge(partition.replicas().get(0), 1, Integer::sum);
                partitions++;
            }
        }
    }

    /** How many brokers can have replicas, those counted that are away: as many copies of a partition there can be. */
    public int possible() {
        return possible;
    }

    /**
     * Chooses brokers, fewer if there are not so many; each counts as loaded with one more replica.
     *
     * @param taken brokers that have a replica already
     * @param neighbours those of them whose racks are better not shared
     */
    public List<Integer> choose(int count, List<Integer> taken, List<Integer> neighbours) {
        List<Integer> chosen = new ArrayList<>();
        Set<String> racks = new HashSet<>();
        neighbours.forEach(id -> rack(image.brokers().get(id)).ifPresent(racks::add));
        while (chosen.size() < count) {
            Optional<BrokerImage> best = sites.stream()
                    .filter(site -> !taken.contains(site.id()) && !chosen.contains(site.id()))
                    .min(Comparator.<BrokerImage, Boolean>comparing(
                                    site -> rack(site).map(racks::contains).orElse(false))
                            .thenComparing(site -> full.contains(site.id()))
                            .thenComparing(site -> loads.getOrDefault(site.id(), 0))
                            .thenComparing(BrokerImage::id));
            if (best.isEmpty()) {
                return chosen;
            }
            chosen.add(best.get().id());
            rack(best.get()).ifPresent(racks::add);
            loads.merge(best.get().id(), 1, Integer::sum);
        }
        return chosen;
    }

    /**
     * The target of a partition in an order that spreads the preferred leaders. The first place changes if its broker leaves, or if it has
     * more than its share and a broker that is added has fewer.
     */
    public List<Integer> withLeader(List<Integer> before, List<Integer> target) {
        int first = before.get(0);
        boolean stays = target.contains(first);
        int idlest = target.stream()
                .filter(id -> !stays || !before.contains(id))
                .min(Comparator.comparingInt(this::leaders))
                .orElse(first);
        if (stays && (leaders(first) - leaders(idlest) < 2 || (long) leaders(first) * possible <= partitions)) {
            return target;
        }
        leaders.merge(first, -1, Integer::sum);
        leaders.merge(idlest, 1, Integer::sum);
        List<Integer> order = new ArrayList<>(target);
        order.remove(Integer.valueOf(idlest));
        order.add(0, idlest);
        return order;
    }

    private int leaders(int broker) {
        return leaders.getOrDefault(broker, 0);
    }

    private static Optional<String> rack(@Nullable BrokerImage broker) {
        return broker == null ? Optional.empty() : broker.rack();
    }
}
