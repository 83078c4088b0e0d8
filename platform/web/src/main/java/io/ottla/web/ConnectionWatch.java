package io.ottla.web;

import akka.io.Inet;
import io.ottla.limits.fairness.Shares;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the connections of one port, and closes those whose next request head is overdue. Akka's idle timeout does not
 * do that, because one byte now and then resets it. Akka passes each accepted socket to this socket option. Thread-safe.
 */
final class ConnectionWatch extends Inet.AbstractSocketOptionV2 {
    private static final Logger log = LoggerFactory.getLogger(ConnectionWatch.class);

    /** So many strangers stay on a port that is full of users, because health probes and newcomers are strangers. */
    private static final int KEPT_STRANGERS = 128;

    /** A search closes this fraction of the strangers, so that it is rare. */
    private static final int DISPLACED_FRACTION = 64;

    private final Map<SocketAddress, Connection> connections = new ConcurrentHashMap<>();
    private final ConnectionBudget budget;
    private final int maxStreams;
    private final int maxServed;
    private final long headNanos;
    private final long idleNanos;
    private final LongSupplier nanos;

    /** A watch without connections, on this clock. */
    ConnectionWatch(HttpLimits limits, ConnectionBudget budget, LongSupplier nanos) {
        this.budget = budget;
        this.maxServed = limits.servedConnections();
        this.maxStreams = limits.connections();
        this.headNanos = limits.head().toNanos();
        this.idleNanos = limits.idle().toNanos();
        this.nanos = nanos;
    }

    /** Akka has accepted a connection. */
    @Override
    public void afterConnect(Socket socket) {
        SocketChannel channel = socket.getChannel();
        SocketAddress remote = socket.getRemoteSocketAddress();
        if (channel != null && remote != null) {
            Connection earlier = connections.put(
                    remote,
                    new Connection(
                            channel, new Footprint(budget, socket.getInetAddress()), nanos.getAsLong() + headNanos));
            if (earlier != null) {
                earlier.closed();
            }
        }
    }

    /** The stage that reports on the connection from this address. */
    WireStage wire(InetSocketAddress remote, boolean tls) {
        Footprint footprint =
                find(remote).map(Connection::footprint).orElseGet(() -> new Footprint(budget, remote.getAddress()));
        return new WireStage(
                footprint, find(remote).map(open -> open.load).orElseGet(ConnectionLoad::new), tls, this::makeWay);
    }

    /** On a full port, a new connection takes the place of a stranger's. */
    private void makeWay() {
        if (connections.size() <= maxServed || budget.connections() <= maxServed) {
            return;
        }
        List<Footprint> strangers = connections.values().stream()
                .map(Connection::footprint)
                .filter(one -> one.role() == Footprint.Role.STRANGER && one.counted() > 0)
                .toList();
        if (strangers.size() > KEPT_STRANGERS && hasMoreThan(maxServed - strangers.size())) {
            long bytes = strangers.stream().mapToLong(Footprint::counted).sum() / DISPLACED_FRACTION;
            budget.evict(strangers, bytes, "the port has no room for more connections without a login");
        }
    }

    /** The connection from this address, unless it is closed. */
    Optional<Connection> find(InetSocketAddress remote) {
        return Optional.ofNullable(connections.get(remote));
    }

    void answered(Connection connection) {
        connection.answered(nanos.getAsLong() + idleNanos + headNanos);
    }

    synchronized boolean reserveStream(Connection connection, String principal) {
        Shares streams = new Shares(maxStreams, (maxServed - maxStreams) / 2);
        if (connections.size() >= maxStreams) {
            connections.values().forEach(other -> other.streamer().ifPresent(owner -> streams.add(owner, 1)));
        }
        if (streams.hasRoom(principal, 1) && !connection.isStreaming()) {
            connection.limitSendBuffer(SendBuffers.forNextStream(sendBufferBytes()));
            connection.startStreaming(principal);
        }
        return connection.isStreaming();
    }

    /** What the kernel may hold for the open streams. */
    private long sendBufferBytes() {
        long bytes = 0;
        for (Connection connection : connections.values()) {
            bytes += connection.isStreaming() ? connection.sendBufferBytes() : 0;
        }
        return bytes;
    }

    /** A user's calls and streams together leave an eighth of the streams' number to others (safety rule X3). */
    boolean startCall(Connection connection, String principal) {
        int reserve = (maxServed - maxStreams) / 2;
        Shares calls = new Shares(maxServed - reserve, reserve);
        if (connections.size() >= maxServed - reserve) {
            connections.values().forEach(other -> other.caller().ifPresent(owner -> calls.add(owner, 1)));
        }
        boolean hasRoom = calls.hasRoom(principal, 1);
        if (hasRoom) {
            connection.startCall(principal);
        }
        return hasRoom;
    }

    /** Whether a connection must be closed after its response. */
    boolean endsKeepAlive() {
        return budget.endsKeepAlive() || hasMoreThan(maxStreams);
    }

    /** Whether more than this many connections are in use. */
    boolean hasMoreThan(int limit) {
        return hasMoreThan(limit, Connection::isInUse);
    }

    private boolean hasMoreThan(int limit, Predicate<Connection> counted) {
        return connections.size() > limit
                && connections.values().stream().filter(counted).count() > limit;
    }

    /** Closes those that are late, and forgets those that are gone. */
    void sweep() {
        long now = nanos.getAsLong();
        connections.values().removeIf(connection -> {
            try {
                connection.endIfLate(now);
            } catch (IOException gone) {
                log.debug("A connection that makes no request could not be closed in order", gone);
            }
            if (connection.isOpen()) {
                return false;
            }
            connection.closed();
            return true;
        });
    }

    /** How often to {@link #sweep}. */
    Duration interval() {
        return Duration.ofNanos(
                Math.max(TimeUnit.MILLISECONDS.toNanos(10), Math.min(headNanos / 4, TimeUnit.SECONDS.toNanos(1))));
    }
}
