package io.ottla.multinode.faults;

import io.ottla.multinode.workload.Load.Client;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Counts, for each client, the looks in a row at which it stood still although every node seemed well. */
final class Silence {
    private final int looksMax;
    private final Map<Client, Integer> silentLooks = new HashMap<>();
    private Map<Client, Long> before = Map.of();

    Silence(int looksMax) {
        this.looksMax = looksMax;
    }

    /** Fails at the last look that is allowed. The nodes are asked only while a client stands still. */
    void look(Map<Client, Long> progress, BooleanSupplier allSeemWell) {
        List<Client> standing = progress.keySet().stream()
                .filter(client -> progress.get(client).equals(before.get(client)))
                .toList();
        before = progress;
        List<Client> unexplained = standing.isEmpty() || allSeemWell.getAsBoolean() ? standing : List.of();
        silentLooks.keySet().retainAll(unexplained);
        for (Client client : unexplained) {
            if (silentLooks.merge(client, 1, Integer::sum) >= looksMax) {
                throw new AssertionError(client.name() + " stood still for " + looksMax
                        + " looks, while every node was ready without a warning");
            }
        }
    }
}
