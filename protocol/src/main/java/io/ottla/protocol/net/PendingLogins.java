package io.ottla.protocol.net;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Bounds the unauthenticated connections of a listener. Thread-safe. */
final class PendingLogins<T> {
    private final int max;
    private final Map<InetAddress, Set<T>> byAddress = new LinkedHashMap<>();
    private int size;

    PendingLogins(int max) {
        this.max = max;
    }

    /** Over the limit it returns a connection to close: the longest idle one of the address that has the most. */
    synchronized Optional<T> add(InetAddress address, T connection) {
        byAddress.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(connection);
        size++;
        if (size <= max) {
            return Optional.empty();
        }
        Map.Entry<InetAddress, Set<T>> busiest = byAddress.entrySet().stream()
                .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                .orElseThrow();
        T evicted = busiest.getValue().iterator().next();
        remove(busiest.getKey(), evicted);
        return Optional.of(evicted);
    }

    /** Notes that a login has advanced by a step. */
    synchronized void progress(InetAddress address, T connection) {
        Set<T> connections = byAddress.get(address);
        if (connections != null && connections.remove(connection)) {
            connections.add(connection);
        }
    }

    synchronized void remove(InetAddress address, T connection) {
        Set<T> connections = byAddress.get(address);
        if (connections != null && connections.remove(connection)) {
            size--;
            if (connections.isEmpty()) {
                byAddress.remove(address);
            }
        }
    }

    /** How many there are; a moment old on another thread. */
    int size() {
        return size;
    }
}
