package io.ottla.web;

import akka.io.Inet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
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

    private final Map<SocketAddress, Connection> connections = new ConcurrentHashMap<>();
    private final int maxStreams;
    private final long headNanos;
    private final long idleNanos;
    private final LongSupplier nanos;

    /** A watch without connections, on this clock. */
    ConnectionWatch(HttpLimits limits, LongSupplier nanos) {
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
            Connection earlier = connections.put(remote, new Connection(channel, nanos.getAsLong() + headNanos));
            if (earlier != null) {
                earlier.closed();
            }
        }
    }

    /** The connection from this address, unless it is closed. */
    Optional<Connection> find(InetSocketAddress remote) {
        return Optional.ofNullable(connections.get(remote));
    }

    void answered(Connection connection) {
        connection.answered(nanos.getAsLong() + idleNanos + headNanos);
    }

    synchronized boolean reserveStream(Connection connection) {
        if (!hasMoreThan(maxStreams - 1, Connection::isStreaming)) {
            connection.startStreaming();
        }
        return connection.isStreaming();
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
