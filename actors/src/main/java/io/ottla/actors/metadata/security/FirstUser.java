package io.ottla.actors.metadata.security;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** The user that {@code --first-user} or {@code ottla user recover} names. A node sends its keys; the password stays on the node. */
public record FirstUser(String name, Map<ScramMechanism, ScramKeys> credentials) {
    public FirstUser {
        credentials = Map.copyOf(credentials);
    }

    /** The user with credentials for every SCRAM mechanism. */
    public static FirstUser of(String name, String password) {
        Map<ScramMechanism, ScramKeys> credentials = new EnumMap<>(ScramMechanism.class);
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            credentials.put(mechanism, ScramKeys.ofPassword(mechanism, password));
        }
        return new FirstUser(name, credentials);
    }

    /** The events that give the user these credentials. */
    public List<SecurityEvent> events() {
        return credentials.entrySet().stream()
                .<SecurityEvent>map(
                        one -> new SecurityEvent.CredentialChanged(name, one.getKey(), Optional.of(one.getValue())))
                .toList();
    }
}
