package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether healing pauses because half of the brokers are gone, which suggests a network partition (safety rule R6). A
 * fenced broker counts only while a partition lacks its replica, so brokers that were replaced and never unregistered do not.
 */
public final class HealingPause {
    private HealingPause() {}

    /**
     * A partition lacks {@code count} replicas. {@code absent} are its absent brokers; healing has replaced all but {@code count} of them.
     */
    private record Shortfall(List<Integer> absent, int count) {}

    /**
     * The brokers that healing waits for; empty if it is not paused.
     *
     * @param starting fenced brokers that are known to be opening their logs, and so count as present
     */
    public static Set<Integer> waitsFor(MetadataImage image, Set<Integer> starting) {
        List<Integer> absent = image.brokers().values().stream()
                .filter(broker -> broker.fenced() && !starting.contains(broker.id()))
                .sorted(Comparator.comparingLong(BrokerImage::epoch).reversed())
                .map(BrokerImage::id)
                .toList();
        int present = image.brokers().size() - absent.size();
        if (absent.size() < present) {
            return Set.of();
        }
        Set<Integer> needed = needed(shortfalls(image, absent));
        return needed.size() < present ? Set.of() : needed;
    }

    /**
     * The absent brokers whose replicas are still needed. The metadata says how many absent replicas of a partition were replaced, but not
     * which. So the partitions that leave no choice are counted first. The other partitions pick brokers that are needed anyway, then the
     * brokers that registered last.
     */
    private static Set<Integer> needed(List<Shortfall> shortfalls) {
        Set<Integer> needed = new TreeSet<>();
        for (Shortfall shortfall : shortfalls) {
            needed.addAll(shortfall.absent().stream()
                    .sorted(Comparator.comparing((Integer id) -> !needed.contains(id)))
                    .limit(shortfall.count())
                    .toList());
        }
        return needed;
    }

    private static List<Shortfall> shortfalls(MetadataImage image, List<Integer> absent) {
        List<Shortfall> result = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                List<Integer> holders = Moves.holders(partition);
                List<Integer> away = absent.stream().filter(holders::contains).toList();
                int count = topic.wantedReplicas(partition) - (holders.size() - away.size());
                if (count > 0) {
                    result.add(new Shortfall(away, count));
                }
            }
        }
        result.sort(Comparator.comparingInt(shortfall -> shortfall.absent().size() - shortfall.count()));
        return result;
    }
}
