package io.ottla.protocol.sasl;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** A SASL mechanism with its credentials. Thread-safe. */
public interface Mechanism {
    /** Starts an exchange with the client at this address; {@code peer} is the connection's verified client certificate. */
    Conversation start(InetAddress client, Optional<X509Certificate> peer);

    /** What a client is told when its login fails, whatever the reason. */
    String failureMessage();

    /** Why no login can be judged at the moment, if so. Clients are then disconnected, so that they retry. */
    default Optional<String> unavailable() {
        return Optional.empty();
    }

    /** Looks at the files that {@link #unavailable} depends on. Blocks. */
    default void refresh() {}

    /** Whether the last message of a login is answered when tokens travel in bare frames, after SaslHandshake v0. */
    default boolean confirmsBareTokens() {
        return true;
    }

    /** Whether the user or token of an earlier login still exists. */
    default boolean knows(Login login) {
        return true;
    }
}
