package io.ottla.server.listeners;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.keys.ReloadingEngines;
import io.ottla.server.certificates.NodeCertificate;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.PartSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** The client settings with which users' code, such as a connector, reaches a client listener. They contain no login. */
public final class UserConnection {
    private UserConnection() {}

    /** Whether the parts serve the node's own cluster, and that has a listener with TLS or SASL. */
    public static boolean isSecured(BrokerSettings broker) {
        return PartSettings.CLIENTS.read(broker.given()).getString("bootstrap.servers") == null
                && broker.listeners().stream().anyMatch(listener -> listener.protocol() != SecurityProtocol.PLAINTEXT);
    }

    /** Refuses a Connect user who could log in nowhere. A worker file may name another cluster, so it is not checked. */
    public static void check(BrokerSettings broker) {
        Predicate<String> isSet = name ->
                !broker.given().getOrDefault("ottla.connect." + name, "").isBlank();
        if (isSet.test("user")
                && Stream.of("bootstrap.servers", "config").noneMatch(isSet)
                && isSecured(broker)
                && broker.listeners().stream()
                        .allMatch(
                                listener -> passwordMechanism(broker, listener).isEmpty())) {
            throw StartFailure.usage(
                    "ottla.connect.user needs a SASL listener with PLAIN or SCRAM: add one, or remove the user");
        }
    }

    /**
     * The settings for the most suitable listener.
     *
     * @param authorities gives a file with the certificates that a client of a running TLS listener is to trust
     */
    public static Map<String, Object> of(
            BrokerSettings broker,
            AdvertisedAddresses advertised,
            boolean withPassword,
            Function<String, Optional<Path>> authorities) {
        List<Listener> listeners = broker.listeners().stream()
                .filter(listener -> advertised.byListener().containsKey(listener.name()))
                .toList();
        Listener chosen = Stream.concat(
                        listeners.stream()
                                .filter(listener -> !withPassword && listener.protocol() == SecurityProtocol.PLAINTEXT),
                        listeners.stream()
                                .filter(listener ->
                                        passwordMechanism(broker, listener).isPresent()))
                .findFirst()
                .orElse(listeners.get(0));
        BrokerSettings settings = broker.forListener(chosen.name());
        Map<String, Object> connection = new HashMap<>();
        connection.put(
                "bootstrap.servers", String.valueOf(advertised.byListener().get(chosen.name())));
        connection.put("security.protocol", chosen.protocol().name());
        passwordMechanism(broker, chosen).ifPresent(mechanism -> connection.put("sasl.mechanism", mechanism));
        if (chosen.protocol().name().endsWith("SSL")) {
            connection.put("ssl.engine.factory.class", ReloadingEngines.class.getName());
        }
        Optional<Path> authority = NodeCertificate.authorityOf(settings)
                .or(() ->
                        chosen.protocol().name().endsWith("SSL") ? authorities.apply(chosen.name()) : Optional.empty());
        if (authority.isPresent()) {
            connection.put("ssl.truststore.type", "PEM");
            connection.put("ssl.truststore.location", authority.get().toString());
            return connection;
        }
        for (String name : List.of("ssl.truststore.type", "ssl.truststore.location")) {
            settings.findString(name).ifPresent(value -> connection.put(name, value));
        }
        for (String name : List.of("ssl.truststore.password", "ssl.truststore.certificates")) {
            settings.findSecret(name).ifPresent(value -> connection.put(name, value));
        }
        // A listener recognizes PEM by itself, but a Kafka client must be told.
        if (connection.containsKey("ssl.truststore.certificates")
                || settings.findString("ssl.truststore.location").orElse("").matches(".*\\.(pem|crt)")) {
            connection.put("ssl.truststore.type", "PEM");
        }
        return connection;
    }

    private static Optional<String> passwordMechanism(BrokerSettings broker, Listener listener) {
        return broker.forListener(listener.name()).getList("sasl.enabled.mechanisms").stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .filter(name -> listener.protocol().name().startsWith("SASL")
                        && (name.equals("PLAIN") || name.startsWith("SCRAM-")))
                .findFirst();
    }
}
