package io.ottla.protocol.outbound.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Logs in to an internal listener with SASL PLAIN (RFC 4616) and one of the {@link Tickets}. */
final class TicketMechanism implements SaslMechanism {
    private final byte[] message;

    TicketMechanism(String ticket) {
        this.message = String.join("\0", "", Tickets.USER, ticket).getBytes(UTF_8);
    }

    @Override
    public String name() {
        return "PLAIN";
    }

    @Override
    public Responder begin(String host) {
        AtomicBoolean sent = new AtomicBoolean();
        return challenge -> sent.getAndSet(true) ? Optional.empty() : Optional.of(message);
    }
}
