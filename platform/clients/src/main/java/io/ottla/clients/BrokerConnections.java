package io.ottla.clients;

import io.ottla.limits.logging.LineLimit;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * Connections on which a service sends requests that Kafka's public clients cannot. They negotiate versions, log in and honour quotas as
 * those clients do. One thread uses them, and replies run inside its {@link #poll}.
 */
public final class BrokerConnections implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(BrokerConnections.class);

    /** One line a minute for each broker, however many queues and readers call it. */
    private static final LineLimit WARNINGS = new LineLimit(1, Duration.ofMinutes(1));

    private static final int MAX_REQUESTS_IN_FLIGHT = 5;
    private static final int DEFAULT_TIMEOUT_MS = 30_000;

    private final Metrics metrics = new Metrics();
    private final KafkaClient client;
    private final List<InetSocketAddress> bootstrap;
    private final List<BrokerConnection> open = new ArrayList<>();
    private final Queue<Runnable> replies = new ArrayDeque<>();
    private List<Node> brokers = List.of();
    private @Nullable BrokerConnection any;
    private int lastId;
    private int turn;

    /** Connections with the settings of an admin client. */
    public BrokerConnections(Map<String, Object> settings) {
        AdminClientConfig config = new AdminClientConfig(settings);
        String clientId = config.getString(AdminClientConfig.CLIENT_ID_CONFIG);
        List<String> servers = config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
        bootstrap = servers.stream()
                .map(server -> InetSocketAddress.createUnresolved(Utils.getHost(server), Utils.getPort(server)))
                .toList();
        client = ClientUtils.createNetworkClient(
                config,
                servers,
                clientId,
                metrics,
                "requests",
                new WithoutConnectionLines(clientId),
                new ApiVersions(),
                Time.SYSTEM,
                MAX_REQUESTS_IN_FLIGHT,
                DEFAULT_TIMEOUT_MS,
                null,
                new NoMetadata(),
                new DefaultHostResolver(),
                null,
                null);
    }

    /** A new connection to a broker. Its id is negative if it is not known. */
    public BrokerConnection open(Node broker) {
        // Kafka's client has one connection for each id, so each connection gets a number of its own.
        Node numbered = new Node(++lastId, broker.host(), broker.port());
        BrokerConnection connection =
                new BrokerConnection(client, numbered, replies::add, cause -> warnUnreachable(broker, cause));
        open.add(connection);
        return connection;
    }

    private static void warnUnreachable(Node broker, KafkaException cause) {
        if (WARNINGS.next(broker.host() + ":" + broker.port(), System.nanoTime()) == LineLimit.Line.FULL) {
            log.warn(
                    "cannot connect to {}: {}",
                    broker.id() < 0 ? "the cluster" : "node " + broker.id(),
                    cause.getMessage());
        }
    }

    /** A connection for requests that every broker answers. When it breaks, the next broker gets its turn. */
    public BrokerConnection any() {
        BrokerConnection connection = any;
        if (connection == null || connection.failure().isPresent()) {
            int index = Math.floorMod(turn++, bootstrap.size() + brokers.size());
            connection = index < bootstrap.size()
                    ? open(new Node(
                            -1,
                            bootstrap.get(index).getHostString(),
                            bootstrap.get(index).getPort()))
                    : open(brokers.get(index - bootstrap.size()));
            any = connection;
        }
        return connection;
    }

    /** Tells {@link #any} of the cluster's brokers. */
    public void learn(Collection<Node> live) {
        brokers = List.copyOf(live);
    }

    /** Sends, waits at most so long for something to happen, and runs the replies. */
    public void poll(long timeoutMs) {
        open.forEach(BrokerConnection::flush);
        List<BrokerConnection> ended = open.stream()
                .filter(connection -> connection.failure().isPresent())
                .toList();
        client.poll(replies.isEmpty() ? timeoutMs : 0, Time.SYSTEM.milliseconds());
        open.forEach(BrokerConnection::flush);
        ended.forEach(BrokerConnection::forget);
        open.removeAll(ended);
        while (!replies.isEmpty()) {
            replies.remove().run();
        }
    }

    /** Ends a {@link #poll}, or the next one. Thread-safe. */
    public void wakeup() {
        client.wakeup();
    }

    @Override
    public void close() {
        Utils.closeQuietly(client, "the connections to brokers");
        metrics.close();
    }

    /** Kafka's client would log each attempt to connect, with the connection's number as the id of a node. */
    private static final class WithoutConnectionLines extends LogContext {
        WithoutConnectionLines(String clientId) {
            super("[" + clientId + "] ");
        }

        @Override
        public Logger logger(Class<?> type) {
            return type == NetworkClient.class ? NOPLogger.NOP_LOGGER : super.logger(type);
        }
    }

    /** The user of the connections asks for metadata, and reports failures. */
    private static final class NoMetadata extends ManualMetadataUpdater {
        @Override
        public boolean isBootstrapped() {
            return true;
        }
    }
}
