package io.ottla.actors.controller.state.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Places the replicas of new partitions: leaders round-robin, replicas on distinct brokers and, where possible, racks. Rack spread outranks
 * liveness: a replica on a fenced broker is created when the broker returns, but a misplaced replica would stay.
 *
 * <p>Each round of the ring gives a leader different followers. So the leaderships of a failed broker spread over all other brokers.
 */
public final class Placement {
    private final List<Integer> ring;
    private final List<Integer> asleep;
    private final Map<Integer, String> racks = new HashMap<>();

    /** A broker and its rack. */
    public record Site(int brokerId, Optional<String> rack) {
        /** The rack, or a name of the broker's own if it has no rack. */
        public String failureDomain() {
            return rack.orElse("\0" + brokerId);
        }
    }

    /** A placement over these brokers, which are all awake; there must be at least one. */
    Placement(List<Site> sites) {
        this(sites, List.of());
    }

    /**
     * A placement over these brokers.
     *
     * @param awake the brokers that can lead; there must be at least one
     * @param asleep the brokers that cannot lead now, but can hold a replica when they return
     */
    public Placement(List<Site> awake, List<Site> asleep) {
        List<Site> all = Stream.concat(awake.stream(), asleep.stream()).toList();
        Optional<String> assumed = Racks.assumed(all.stream().map(Site::rack).toList());
        all.forEach(
                site -> racks.put(site.brokerId(), site.rack().or(() -> assumed).orElseGet(site::failureDomain)));
        ring = alternateRacks(awake);
        this.asleep = alternateRacks(asleep);
    }

    /**
     * The replicas of {@code count} partitions.
     *
     * @param replicationFactor at most the number of brokers
     * @param start where on the ring the first leader stands; any number
     */
    public List<List<Integer>> place(int count, int replicationFactor, int start) {
        int brokers = ring.size() + asleep.size();
        if (replicationFactor < 1 || replicationFactor > brokers) {
            throw new IllegalArgumentException(replicationFactor + " replicas on " + brokers + " brokers");
        }
        List<List<Integer>> result = new ArrayList<>(count);
        for (int partition = 0; partition < count; partition++) {
            int leader = Math.floorMod(start + partition, ring.size());
            result.add(replicas(leader, replicationFactor, partition / ring.size()));
        }
        return result;
    }

    /**
     * Chooses the {@code start} for {@link #place}. Whole rounds of the ring do not depend on it. The start is chosen so that the remaining
     * partitions go to the brokers with the fewest replicas, then the fewest leaders.
     *
     * @param drawn a random number that decides between equally good starts
     */
    public int emptiestStart(int count, int replicationFactor, int drawn, BrokerLoads loads) {
        int size = ring.size();
        int rest = count % size;
        long[] replicas = new long[size];
        long[] leaders = new long[size];
        for (int leader = 0; leader < size && rest > 0; leader++) {
            int load = replicas(leader, replicationFactor, count / size).stream()
                    .mapToInt(loads::replicas)
                    .sum();
            for (int partition = 0; partition < rest; partition++) {
                int start = Math.floorMod(leader - partition, size);
                replicas[start] += load;
                leaders[start] += loads.leaders(ring.get(leader));
            }
        }
        int best = Math.floorMod(drawn, size);
        for (int step = 1, first = best; step < size; step++) {
            int start = (first + step) % size;
            if (replicas[start] < replicas[best]
                    || (replicas[start] == replicas[best] && leaders[start] < leaders[best])) {
                best = start;
            }
        }
        return best;
    }

    private List<Integer> replicas(int leader, int replicationFactor, int round) {
        List<Integer> order = new ArrayList<>(ring.size() + asleep.size());
        order.add(ring.get(leader));
        for (int i = 0; i < ring.size() - 1; i++) {
            int distance = 1 + (round + i) % (ring.size() - 1);
            order.add(ring.get((leader + distance) % ring.size()));
        }
        for (int i = 0; i < asleep.size(); i++) {
            order.add(asleep.get((leader + round + i) % asleep.size()));
        }
        return spreadOverRacks(order, replicationFactor);
    }

    /** Picks brokers in this order, and skips those whose rack is taken. When all racks are taken, each becomes free again. */
    private List<Integer> spreadOverRacks(List<Integer> order, int replicationFactor) {
        List<Integer> left = new ArrayList<>(order);
        List<Integer> chosen = new ArrayList<>(replicationFactor);
        while (chosen.size() < replicationFactor) {
            Set<String> taken = new HashSet<>();
            for (int id : List.copyOf(left)) {
                if (chosen.size() < replicationFactor && taken.add(rack(id))) {
                    chosen.add(id);
                    left.remove(/* element */ (Integer) id);
                }
            }
        }
        return List.copyOf(chosen);
    }

    private String rack(int id) {
        return racks.getOrDefault(id, "");
    }

    /** Orders the brokers so that neighbours are in different racks where possible. A failed rack then takes few neighbours on the ring. */
    private static List<Integer> alternateRacks(List<Site> sites) {
        Map<String, List<Integer>> byRack = new LinkedHashMap<>();
        sites.stream()
                .sorted(Comparator.comparingInt(Site::brokerId))
                .forEach(site -> byRack.computeIfAbsent(site.rack().orElse(""), _ -> new ArrayList<>())
                        .add(site.brokerId()));
        List<Integer> result = new ArrayList<>(sites.size());
        for (int depth = 0; result.size() < sites.size(); depth++) {
            for (List<Integer> rack : byRack.values()) {
                if (depth < rack.size()) {
                    result.add(rack.get(depth));
                }
            }
        }
        return result;
    }
}
