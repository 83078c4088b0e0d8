package io.ottla.actors.controller.state.placement;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides where a broker without a rack stands. */
public final class Racks {
    private Racks() {}

    /**
     * The rack that such brokers count to: the largest one. As a rack of its own, each would get a replica of every partition. Empty if no
     * broker has a rack, and then none shares one.
     */
    public static Optional<String> assumed(Collection<Optional<String>> racks) {
        Map<String, Integer> sizes = new TreeMap<>();
        racks.forEach(rack -> rack.ifPresent(name -> sizes.merge(name, 1, Integer::sum)));
        return sizes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
}
