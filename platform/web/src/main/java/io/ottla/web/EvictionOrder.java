package io.ottla.web;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/** Chooses who gives way: at the address that holds the most, the connection that has held the most for longest. */
final class EvictionOrder {
    /** Added to each idle time, so that size counts among active connections too. */
    private static final long IDLE_FLOOR_MS = 100;

    /** A connection's figures at one moment, because they change while they are sorted. */
    private record Candidate(Footprint footprint, long bytes, long score) {}

    private static final class Address {
        final PriorityQueue<Candidate> candidates =
                new PriorityQueue<>(Comparator.comparingLong(Candidate::score).reversed());
        long bytes;
    }

    private EvictionOrder() {}

    /** The first of these connections, as many as hold so many bytes together. */
    static List<Footprint> first(Collection<Footprint> connections, long bytes, long nowNanos) {
        Map<InetAddress, Address> addresses = new HashMap<>();
        for (Footprint one : connections) {
            long held = one.counted();
            if (held > 0) {
                Address address = addresses.computeIfAbsent(one.address(), _ -> new Address());
                address.candidates.add(new Candidate(one, held, held * (one.stillMs(nowNanos) + IDLE_FLOOR_MS)));
                address.bytes += held;
            }
        }
        PriorityQueue<Address> busiest = new PriorityQueue<>(Comparator.comparingLong(address -> -address.bytes));
        busiest.addAll(addresses.values());
        List<Footprint> chosen = new ArrayList<>();
        long missing = bytes;
        while (missing > 0 && !busiest.isEmpty()) {
            Address address = busiest.remove();
            Candidate next = address.candidates.remove();
            chosen.add(next.footprint());
            missing -= next.bytes();
            address.bytes -= next.bytes();
            if (!address.candidates.isEmpty()) {
                busiest.add(address);
            }
        }
        return chosen;
    }
}
