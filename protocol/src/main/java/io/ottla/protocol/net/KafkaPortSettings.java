package io.ottla.protocol.net;

import io.ottla.protocol.memory.DirectMemory;
import io.ottla.protocol.net.frames.FrameDecoder;
import io.ottla.protocol.net.memory.RequestBudgets;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The settings of a Kafka port, under Kafka's names. The {@code with} methods return a changed copy.
 *
 * @param listeners where to listen; at least one
 * @param eventLoops how many threads serve the connections
 * @param maxRequestBytes the longest request ({@code socket.request.max.bytes})
 * @param maxRequestsInFlight how many requests of one connection may be unanswered ({@code queued.max.requests})
 * @param maxQueuedBytes how much memory requests may hold ({@code queued.max.request.bytes}); -1 for as much as the process has for them,
 *     which it is never above
 * @param maxIdle how long a connection may be silent ({@code connections.max.idle.ms}); negative for as long as it likes
 * @param maxConnections in total ({@code max.connections})
 * @param maxConnectionsPerIp from one address ({@code max.connections.per.ip})
 * @param maxConnectionsPerIpOverrides exceptions to that ({@code max.connections.per.ip.overrides})
 * @param sendBufferBytes of a socket ({@code socket.send.buffer.bytes}); -1 for the system's default
 * @param receiveBufferBytes of a socket ({@code socket.receive.buffer.bytes}); -1 for the system's default
 * @param backlog connections that wait to be accepted ({@code socket.listen.backlog.size}); a small one is raised
 */
public record KafkaPortSettings(
        List<Listener> listeners,
        int eventLoops,
        int maxRequestBytes,
        int maxRequestsInFlight,
        long maxQueuedBytes,
        Duration maxIdle,
        int maxConnections,
        int maxConnectionsPerIp,
        Map<InetAddress, Integer> maxConnectionsPerIpOverrides,
        int sendBufferBytes,
        int receiveBufferBytes,
        int backlog) {
    public KafkaPortSettings {
        listeners = List.copyOf(listeners);
        maxConnectionsPerIpOverrides = Map.copyOf(maxConnectionsPerIpOverrides);
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException("a Kafka port needs a listener");
        }
        if (eventLoops < 1 || maxRequestBytes < FrameDecoder.MIN_FRAME_BYTES || maxRequestsInFlight < 1) {
            throw new IllegalArgumentException("num.network.threads, socket.request.max.bytes and queued.max.requests "
                    + "must be positive: " + eventLoops + ", " + maxRequestBytes + ", " + maxRequestsInFlight);
        }
    }

    /** In a burst of connections, every one that finds the backlog full tries again only after a second. */
    private static final int MIN_BACKLOG = 1024;

    /** Kafka's defaults, with two event loops. */
    public static KafkaPortSettings defaults(List<Listener> listeners) {
        return new KafkaPortSettings(
                listeners,
                2,
                100 * 1024 * 1024,
                500,
                -1,
                Duration.ofMinutes(10),
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                Map.of(),
                100 * 1024,
                100 * 1024,
                50);
    }

    /** How many connections one address may have. */
    int maxConnectionsFrom(InetAddress address) {
        return maxConnectionsPerIpOverrides.getOrDefault(address, maxConnectionsPerIp);
    }

    /** How much memory requests of ordinary size may hold; the smaller {@link RequestBudgets} add as much again. */
    long queuedBytesLimit() {
        return atMost(DirectMemory.ofThisProcess().requests() / 2);
    }

    /** How much memory large requests may hold. */
    long largeBytesLimit() {
        return atMost(DirectMemory.ofThisProcess().largeRequests());
    }

    private long atMost(long bytes) {
        return maxQueuedBytes > 0 ? Math.min(maxQueuedBytes, bytes) : bytes;
    }

    /** How long a connection may be silent, in nanoseconds. */
    long maxIdleNanos() {
        return maxIdle.isNegative() ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(maxIdle.toMillis());
    }

    /** The longest request that is read. */
    int largestRequestBytes() {
        return (int) Math.min(maxRequestBytes, DirectMemory.ofThisProcess().largestRequest());
    }

    /** How many connections may wait to be accepted. */
    int effectiveBacklog() {
        return Math.max(MIN_BACKLOG, backlog);
    }
}
