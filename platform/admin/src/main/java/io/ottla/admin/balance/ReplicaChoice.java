package io.ottla.admin.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the replicas of one topic's partitions, one partition after the other. A replica stays where it is if it may. A new one goes
 * to the rack that the partition uses least, then to the node with the fewest replicas of the topic, then of all topics.
 */
final class ReplicaChoice {
    private final Map<Integer, Site> sites = new TreeMap<>();
    private final Map<Integer, Integer> ofTopic = new HashMap<>();
    private final Map<Integer, Integer> ofCluster = new HashMap<>();

    /** A running broker with its number of replicas. Only an {@code open} one takes more. */
    record Site(int id, @Nullable String rack, int replicas, boolean open) {}

    /** {@code topic} has the replicas of all of the topic's partitions. */
    ReplicaChoice(List<Site> running, List<List<Integer>> topic) {
        for (Site site : running) {
            sites.put(site.id(), site);
            ofCluster.put(site.id(), site.replicas());
        }
        topic.forEach(replicas -> replicas.forEach(id -> ofTopic.merge(id, 1, Integer::sum)));
    }

    /** The partition's replicas after the move. {@code allowed} names the nodes that may hold one; all may if it is empty. */
    List<Integer> choose(List<Integer> current, List<Integer> inSync, int factor, Set<Integer> allowed) {
        Predicate<Integer> isAllowed = id -> allowed.isEmpty() || allowed.contains(id);
        count(current, -1);
        List<Integer> chosen = new ArrayList<>();
        Comparator<Integer> byRack = Comparator.comparingLong(id ->
                chosen.stream().filter(other -> rack(other).equals(rack(id))).count());
        Comparator<Integer> byLoad = Comparator.<Integer>comparingInt(id -> ofTopic.getOrDefault(id, 0))
                .thenComparingInt(id -> ofCluster.getOrDefault(id, 0));
        Comparator<Integer> toKeep = Comparator.<Integer, Boolean>comparing(id -> !inSync.contains(id))
                .thenComparing(id -> !id.equals(current.get(0)))
                .thenComparing(byRack)
                .thenComparing(byLoad);
        fill(chosen, factor, current.stream().filter(isAllowed).toList(), toKeep);
        fill(
                chosen,
                factor,
                sites.values().stream()
                        .filter(Site::open)
                        .map(Site::id)
                        .filter(isAllowed)
                        .toList(),
                byRack.thenComparing(byLoad));
        if (chosen.size() < factor) {
            throw new InvalidRequestException(
                    "a replication factor of " + factor + " needs as many nodes, but only " + new TreeSet<>(chosen)
                            + " can hold a replica; others are down, cordoned, decommissioned or not named");
        }
        count(chosen, 1);
        return ordered(current, chosen);
    }

    private static void fill(List<Integer> chosen, int factor, List<Integer> candidates, Comparator<Integer> order) {
        List<Integer> left = new ArrayList<>(candidates);
        left.removeAll(chosen);
        while (chosen.size() < factor && !left.isEmpty()) {
            Integer best = Collections.min(left, order);
            left.remove(/* element */ best);
            chosen.add(best);
        }
    }

    /** A new replica takes the place of one that leaves, so the nodes that stay do not gain leaders. */
    private static List<Integer> ordered(List<Integer> current, List<Integer> chosen) {
        Iterator<Integer> arriving =
                chosen.stream().filter(id -> !current.contains(id)).iterator();
        List<Integer> ordered = new ArrayList<>();
        for (Integer id : current) {
            if (chosen.contains(id)) {
                ordered.add(id);
            } else if (arriving.hasNext()) {
                ordered.add(arriving.next());
            }
        }
        arriving.forEachRemaining(ordered::add);
        return ordered;
    }

    /** A node without a rack is a rack of its own. */
    private String rack(int id) {
        Site site = sites.get(id);
        return site == null || site.rack() == null ? "node " + id : "rack " + site.rack();
    }

    private void count(List<Integer> replicas, int by) {
        for (int id : replicas) {
            ofTopic.merge(id, by, Integer::sum);
            ofCluster.merge(id, by, Integer::sum);
        }
    }
}
