package io.ottla.protocol.outbound.connection;

import java.util.Optional;
import java.util.concurrent.Executor;

/** The client side of a SASL mechanism, with its credentials. Thread-safe; its methods may block. */
interface SaslMechanism {
    /** The name in the SaslHandshake request. */
    String name();

    /** Starts one login at the broker on this host. */
    Responder begin(String host);

    /** Where its logins must run; empty if the shared dispatcher for blocking calls will do. */
    default Optional<Executor> executor() {
        return Optional.empty();
    }

    /** Releases the credentials. */
    default void close() {}

    /** The client's messages of one login. */
    interface Responder {
        /** The response to a challenge, or empty when the login is complete. The first challenge has no bytes. */
        Optional<byte[]> respond(byte[] challenge);
    }
}
