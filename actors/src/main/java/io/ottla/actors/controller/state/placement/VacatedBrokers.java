package io.ottla.actors.controller.state.placement;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.balance.BalanceOrder;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The brokers from which an operator has moved replicas away. The balancer gives them none, because it would undo the operator's work, and
 * the operator may be about to switch them off (safety rule D5). The list is a setting beside the balancer's run.
 */
public final class VacatedBrokers {

    private static final String SETTING = "vacated";
    private static final ConfigResource PLACE = ConfigResource.topic(BalanceOrder.RESOURCE);

    private VacatedBrokers() {}

    /** Their ids. */
    public static Set<Integer> of(MetadataImage image) {
        return Stream.of(image.config(PLACE).getOrDefault(SETTING, "").split(","))
                .filter(id -> !id.isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The events that add these brokers. */
    public static List<MetadataEvent> add(MetadataImage image, Collection<Integer> brokers) {
        Set<Integer> all = of(image);
        all.addAll(brokers);
        return store(image, all);
    }

    /** The events that hand all brokers back to the balancer. */
    public static List<MetadataEvent> clear(MetadataImage image) {
        return store(image, Set.of());
    }

    /** The events that drop the unregistered brokers, and those that have their share of replicas and lose none to an operator's move. */
    public static List<MetadataEvent> tend(MetadataImage image) {
        Set<Integer> vacated = of(image);
        if (vacated.isEmpty()) {
            return List.of();
        }
        Map<Integer, Integer> replicas = new HashMap<>();
        Set<Integer> losing = new HashSet<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                partition.replicas().forEach(id -> replicas.merge(id, 1, Integer::sum));
                if (partition.isMovedBy(Mover.OPERATOR)) {
                    losing.addAll(partition.removingReplicas());
                }
            }
        }
        double mean = image.brokers().keySet().stream()
                .mapToInt(id -> replicas.getOrDefault(id, 0))
                .average()
                .orElse(0);
        vacated.removeIf(id -> !image.brokers().containsKey(id)
                || (!losing.contains(id) && hasShare(replicas.getOrDefault(id, 0), mean)));
        return store(image, vacated);
    }

    /** The balancer lets a broker differ from the mean by a tenth, or by one replica. */
    private static boolean hasShare(int replicas, double mean) {
        return replicas >= mean || (replicas > 0 && mean - replicas <= Math.max(1, mean / 10));
    }

    private static List<MetadataEvent> store(MetadataImage image, Set<Integer> brokers) {
        String list = brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
        return brokers.equals(of(image))
                ? List.of()
                : List.of(new MetadataEvent.ConfigChanged(
                        PLACE, SETTING, Optional.of(list).filter(text -> !text.isEmpty())));
    }
}
