package io.ottla.actors.controller.state.placement;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides which rack is assumed for a broker that has none. */
public final class Racks {
    private Racks() {}

    /**
     * The rack assumed for brokers without one: the largest. If each counted as a rack of its own, it would get a replica of every
     * partition. Empty if no broker has a rack; then no two brokers share one.
     */
    public static Optional<String> assumed(Collection<Optional<String>> racks) {
        Map<String, Integer> sizes = new TreeMap<>();
        racks.forEach(rack -> rack.ifPresent(name -> sizes.merge(name, 1, Integer::sum)));
        return sizes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
}
