package io.ottla.clients;

import java.net.InetSocketAddress;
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
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * Connections on which a service sends requests that Kafka's public clients cannot. They negotiate versions, log in and honour quotas as
 * those clients do. One thread uses them, and replies run inside its {@link #poll}.
 */
public final class BrokerConnections implements AutoCloseable {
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

    BrokerConnections(Map<String, Object> settings) {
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
                new LogContext("[" + clientId + "] "),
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

    /** A new connection to a broker. */
    public BrokerConnection open(String host, int port) {
        BrokerConnection connection = new BrokerConnection(client, new Node(++lastId, host, port), replies::add);
        open.add(connection);
        return connection;
    }

    /** A connection for requests that every broker answers. When it breaks, the next broker gets its turn. */
    public BrokerConnection any() {
        BrokerConnection connection = any;
        if (connection == null || connection.failure().isPresent()) {
            int index = Math.floorMod(turn++, bootstrap.size() + brokers.size());
            connection = index < bootstrap.size()
                    ? open(
                            bootstrap.get(index).getHostString(),
                            bootstrap.get(index).getPort())
                    : open(
                            brokers.get(index - bootstrap.size()).host(),
                            brokers.get(index - bootstrap.size()).port());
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

    /** The user of the connections asks for metadata, and reports failures. */
    private static final class NoMetadata extends ManualMetadataUpdater {
        @Override
        public boolean isBootstrapped() {
            return true;
        }
    }
}
