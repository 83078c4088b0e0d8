package io.ottla.server.listeners;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.options.NodeSettings;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Kafka addresses that a node tells clients and other brokers.
 *
 * @param first the address of the first advertised listener
 * @param interBroker the address for other brokers, and for the clients inside the node
 * @param byListener the address of each advertised listener
 */
public record AdvertisedAddresses(HostAndPort first, HostAndPort interBroker, Map<String, HostAndPort> byListener) {
    private static final Logger log = LoggerFactory.getLogger(AdvertisedAddresses.class);

    /**
     * Resolves wildcard hosts and ports 0.
     *
     * @param advertise the host given by {@code --advertise}: it replaces the first listener's host, and every wildcard
     * @param bound where the listeners are bound, in the order of the setting {@code listeners}
     */
    public static AdvertisedAddresses of(
            BrokerSettings settings, Optional<String> advertise, List<InetSocketAddress> bound) {
        List<String> names = settings.listeners().stream().map(Listener::name).toList();
        Map<String, HostAndPort> all = new LinkedHashMap<>();
        for (Listener listener : settings.advertisedListeners()) {
            String host = listener.isWildcard()
                    ? advertise.orElseGet(NodeSettings::hostName)
                    : advertise.filter(_ -> all.isEmpty()).orElse(listener.host());
            int port = listener.port() == 0
                    ? bound.get(names.indexOf(listener.name())).getPort()
                    : listener.port();
            all.put(listener.name(), new HostAndPort(host, port));
        }
        HostAndPort first = all.values().iterator().next();
        Optional<String> name = settings.findString("inter.broker.listener.name");
        Optional<HostAndPort> interBroker = name.map(given -> all.get(given.toUpperCase(Locale.ROOT)));
        if (name.isPresent() && interBroker.isEmpty()) {
            log.warn("inter.broker.listener.name={} is not advertised; brokers connect to {}", name.get(), first);
        }
        return new AdvertisedAddresses(first, interBroker.orElse(first), all);
    }

    /** The addresses as the controller registers them, with the internal listener; empty if the first is the only one. */
    public Optional<Endpoints> endpoints(Optional<HostAndPort> internal) {
        Map<String, NodeAddress> all = new HashMap<>();
        byListener.forEach((name, address) -> all.put(name, asWritten(address)));
        internal.ifPresent(address -> all.put(Endpoints.INTERNAL, asWritten(address)));
        return all.size() == 1 ? Optional.empty() : Optional.of(new Endpoints(all, asWritten(interBroker)));
    }

    private static NodeAddress asWritten(HostAndPort address) {
        return new NodeAddress(address.host(), address.port());
    }
}
