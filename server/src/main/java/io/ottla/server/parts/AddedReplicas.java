package io.ottla.server.parts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** Chooses the brokers for further replicas of a partition. */
final class AddedReplicas {
    private AddedReplicas() {}

    /**
     * The present replicas, followed by as many as are wanted and possible. Racks with fewer replicas come first.
     *
     * @param racks of the brokers that can take a replica
     * @param turn spreads the partitions of a topic over equal brokers
     */
    static List<Integer> target(List<Integer> present, int wanted, Map<Integer, Optional<String>> racks, int turn) {
        List<Integer> free = new ArrayList<>(new TreeSet<>(racks.keySet()));
        free.removeAll(present);
        Collections.rotate(free, -turn);
        List<Integer> target = new ArrayList<>(present);
        Comparator<Integer> byRack = Comparator.comparingLong(broker -> target.stream()
                .filter(other -> Objects.equals(racks.get(other), racks.get(broker)))
                .count());
        while (target.size() < wanted && !free.isEmpty()) {
            Integer next = Collections.min(free, byRack);
            free.remove(/* element */ next);
            target.add(next);
        }
        return target;
    }
}
