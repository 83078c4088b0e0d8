package io.ottla.server.listeners;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.NodeThreads;
import io.ottla.actors.node.BrokerNode;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiHandlers;
import io.ottla.protocol.api.Subscriptions;
import io.ottla.protocol.api.cluster.ClusterHandlers;
import io.ottla.protocol.api.config.ConfigHandlers;
import io.ottla.protocol.api.group.GroupHandlers;
import io.ottla.protocol.api.records.DataHandlers;
import io.ottla.protocol.api.security.SecurityHandlers;
import io.ottla.protocol.api.share.ShareHandlers;
import io.ottla.protocol.api.streams.StreamsHandlers;
import io.ottla.protocol.api.telemetry.TelemetryHandlers;
import io.ottla.protocol.api.topic.TopicHandlers;
import io.ottla.protocol.api.transaction.TransactionHandlers;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.KafkaPort;
import io.ottla.protocol.net.KafkaPortSettings;
import io.ottla.protocol.net.Listener;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.quota.ConnectionRates;
import io.ottla.protocol.quota.Quotas;
import io.ottla.server.contract.NodeContracts;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.logging.LogbackLevels;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the node's Kafka port from its settings. */
public final class KafkaPorts {
    private KafkaPorts() {}

    /**
     * Takes the addresses of the settings; nothing is answered on them yet.
     *
     * @throws StartFailure if one is in use or not this machine's
     */
    public static KafkaPort bind(BrokerSettings settings, Optional<Listener> internal, RequestMetrics metrics) {
        try {
            return KafkaPort.bind(portSettings(settings, internal), metrics);
        } catch (UncheckedIOException e) {
            throw StartFailure.failed(
                    e.getMessage() + ": stop what uses it, or choose another address with --kafka HOST:PORT", e);
        }
    }

    /** The given settings with each port 0 in {@code listeners} replaced by the bound port, which a restart then keeps. */
    public static Map<String, String> withBoundPorts(
            Map<String, String> given, BrokerSettings settings, KafkaPort port) {
        Map<String, String> result = new HashMap<>(given);
        for (int i = 0; i < settings.listeners().size(); i++) {
            String entry = "(?i)((?:^|,)\\s*"
                    + Pattern.quote(settings.listeners().get(i).name()) + "://[^,]*):0(?=\\s*(?:,|$))";
            String bound = "$1:" + port.addresses().get(i).getPort();
            result.computeIfPresent("listeners", (name, listeners) -> listeners.replaceFirst(entry, bound));
        }
        return result;
    }

    /** Starts to serve, with authentication and quotas. */
    public static void serve(
            KafkaPort port,
            BrokerNode<NodeCoordinators> node,
            PortSecurity security,
            RequestMetrics metrics,
            NodeContracts contracts) {
        port.limitConnections(ConnectionRates.of(Broker.of(node), metrics.quotas()));
        port.serve(handlers(Broker.of(node), security, metrics, contracts), node.stallDetector(), security);
    }

    /** Every API this node answers. */
    private static ApiHandlers handlers(
            Broker broker, PortSecurity security, RequestMetrics metrics, NodeContracts contracts) {
        List<ApiHandler<?, ?>> all = new ArrayList<>();
        all.addAll(DataHandlers.create(broker, metrics.traffic(), contracts.checks()));
        all.addAll(TopicHandlers.create(broker, contracts));
        all.addAll(ClusterHandlers.create(broker));
        all.addAll(SecurityHandlers.create(broker));
        all.addAll(ConfigHandlers.create(broker, LogbackLevels.ofProcess(), security::of, contracts));
        all.addAll(GroupHandlers.create(broker));
        all.addAll(StreamsHandlers.create(broker));
        all.addAll(ShareHandlers.create(broker, metrics.traffic()));
        all.addAll(TransactionHandlers.create(broker));
        all.addAll(new TelemetryHandlers(broker, metrics.clients().pushed(), new Subscriptions()).all());
        return ApiHandlers.advertised(
                broker, Quotas.of(broker, metrics.quotas()).enforcedOn(all));
    }

    private static KafkaPortSettings portSettings(BrokerSettings settings, Optional<Listener> internal) {
        List<Listener> listeners = Stream.concat(
                        settings.listeners().stream()
                                .map(listener -> new Listener(listener.name(), listener.host(), listener.port())),
                        internal.stream())
                .toList();
        return new KafkaPortSettings(
                listeners,
                NodeThreads.of(settings).eventLoops(),
                settings.getInt("socket.request.max.bytes"),
                settings.getInt("queued.max.requests"),
                settings.getLong("queued.max.request.bytes"),
                Duration.ofMillis(settings.getLong("connections.max.idle.ms")),
                settings.getInt("max.connections"),
                settings.getInt("max.connections.per.ip"),
                overrides(settings.maxConnectionsByAddress()),
                bufferBytes(settings, "socket.send.buffer.bytes"),
                bufferBytes(settings, "socket.receive.buffer.bytes"),
                settings.getInt("socket.listen.backlog.size"));
    }

    private static Map<InetAddress, Integer> overrides(Map<String, Integer> byName) {
        Map<InetAddress, Integer> result = new HashMap<>();
        byName.forEach((host, limit) -> {
            try {
                result.put(InetAddress.getByName(host), limit);
            } catch (UnknownHostException e) {
                throw StartFailure.usage("max.connections.per.ip.overrides: unknown host " + host);
            }
        });
        return result;
    }

    /** Unless a size is given, the system tunes the buffer. Kafka's fixed 100 KiB would limit a distant client to 1 MB/s. */
    private static int bufferBytes(BrokerSettings settings, String name) {
        return settings.isSet(name) ? settings.getInt(name) : -1;
    }
}
