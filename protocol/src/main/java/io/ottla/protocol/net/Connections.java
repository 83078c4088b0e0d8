package io.ottla.protocol.net;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import io.ottla.protocol.net.memory.RequestHeap;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The open connections of a port, the heap that they hold, and how many more may come. Any thread. */
final class Connections {
    /** The heap of an idle connection. */
    private static final int CONNECTION_BYTES = 3 << 10;

    /** A search for the idlest connections makes room for a hundredth of all, so that it is rare. */
    private static final int DISPLACED_FRACTION = 100;

    private final KafkaPortSettings settings;
    private final WorkMeters.Meter<?> meter;
    private final RequestHeap heap;
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger admitted = new AtomicInteger();
    private final ConcurrentMap<InetAddress, Integer> admittedByAddress = new ConcurrentHashMap<>();

    Connections(KafkaPortSettings settings) {
        this(
                settings,
                HeapShare.CONNECTIONS.count(CONNECTION_BYTES, Integer.MAX_VALUE),
                new RequestHeap(HeapShare.REQUESTS.bytes()));
    }

    /** The heap has room for {@code fitting} connections. */
    Connections(KafkaPortSettings settings, int fitting, RequestHeap heap) {
        this.meter = HeapAccount.OF_PROCESS
                .work()
                .meter(
                        HeapShare.CONNECTIONS,
                        (long) fitting * CONNECTION_BYTES,
                        open,
                        all -> (long) all.size() * CONNECTION_BYTES);
        this.heap = heap;
        this.settings = settings;
    }

    /** Takes a place for a connection from this address, if there is one; it is given back by {@link #leave}. */
    boolean admit(InetAddress address) {
        if (admitted.incrementAndGet() > settings.maxConnections()) {
            admitted.decrementAndGet();
            return false;
        }
        if (admittedByAddress.merge(address, 1, Integer::sum) > settings.maxConnectionsFrom(address)) {
            leave(address);
            return false;
        }
        return true;
    }

    /** Gives a place back. */
    void leave(InetAddress address) {
        admitted.decrementAndGet();
        admittedByAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }

    RequestHeap heap() {
        return heap;
    }

    /** Returns the connections that must be closed to make room: those that have been idle for longest. */
    List<Connection> add(Connection connection) {
        List<Connection> displaced = hasRoom() ? List.of() : takeIdlest();
        open.add(connection);
        return displaced;
    }

    private boolean hasRoom() {
        return meter.allows((open.size() + 1L) * CONNECTION_BYTES);
    }

    private synchronized List<Connection> takeIdlest() {
        record Idle(Connection connection, long nanos) {}
        long nowNanos = System.nanoTime();
        List<Connection> idlest = open.stream()
                .map(one -> new Idle(one, nowNanos - one.stillSinceNanos(nowNanos)))
                .sorted(Comparator.comparingLong(Idle::nanos).reversed())
                .limit(hasRoom() ? 0 : 1 + open.size() / DISPLACED_FRACTION)
                .map(Idle::connection)
                .toList();
        idlest.forEach(open::remove);
        return idlest;
    }

    void remove(Connection connection) {
        open.remove(connection);
    }

    /** A live view of the open connections. */
    Collection<Connection> open() {
        return open;
    }
}
