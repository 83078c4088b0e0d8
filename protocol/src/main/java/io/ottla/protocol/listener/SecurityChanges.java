package io.ottla.protocol.listener;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.protocol.Broker;
import io.ottla.protocol.sasl.Credentials;
import io.ottla.protocol.tls.ServerTls;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** Tries out a change of this broker's dynamic TLS or SASL settings, and encrypts its secrets for the journal. Blocks. */
public final class SecurityChanges {
    private SecurityChanges() {}

    /**
     * Returns the changes as they are to be stored, or refuses them if a listener could not use them.
     *
     * @param running the security in use, by listener name
     */
    public static AlterationResult prepare(
            Broker broker,
            Function<String, Optional<ListenerSecurity>> running,
            Map<String, Optional<String>> changes,
            boolean validateOnly) {
        BrokerSettings now = broker.settings().get();
        BrokerSettings next = now.withChanges(changes);
        Credentials credentials = Credentials.of(broker);
        // Setting the same path again changes no value and asks for a reload.
        boolean aboutKeys = changes.isEmpty() || changes.keySet().stream().anyMatch(name -> name.contains("ssl.key"));
        for (Listener listener : ListenerSecurity.securedListeners(now)) {
            try {
                Optional<ListenerSecurity> inUse = running.apply(listener.name());
                Optional<ServerTls> tls = ListenerSecurity.load(
                                listener, next, credentials, inUse.flatMap(ListenerSecurity::sasl))
                        .tls();
                if (aboutKeys) {
                    tls.ifPresent(wanted -> inUse.flatMap(ListenerSecurity::tls).ifPresent(wanted::checkReplaces));
                }
            } catch (IllegalArgumentException e) {
                return new AlterationResult.Refused(
                        Errors.INVALID_REQUEST, "listener " + listener.name() + ": " + e.getMessage());
            }
        }
        return validateOnly ? new AlterationResult.Accepted(Map.of()) : encrypted(now, changes);
    }

    private static AlterationResult encrypted(BrokerSettings settings, Map<String, Optional<String>> changes) {
        Map<String, Optional<String>> stored = new HashMap<>(changes);
        try {
            for (Map.Entry<String, Optional<String>> change : stored.entrySet()) {
                if (change.getValue().isPresent()) {
                    change.setValue(Optional.of(
                            settings.toStored(change.getKey(), change.getValue().get())));
                }
            }
            return new AlterationResult.Accepted(stored);
        } catch (IOException e) {
            return new AlterationResult.Refused(
                    Errors.UNKNOWN_SERVER_ERROR,
                    "cannot encrypt the secret; check the broker's log folders: " + e.getMessage());
        }
    }
}
