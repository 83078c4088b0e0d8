package io.ottla.protocol.outbound.connection;

import akka.util.ByteString;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The login requests of one connection: ApiVersions, SaslHandshake, then SaslAuthenticate until the mechanism is done.
 * Without a mechanism only ApiVersions is sent, which proves that the TLS handshake is complete. Between nodes it also
 * checks who has answered, before a ticket is sent. Not thread-safe.
 */
final class ClientLogin {
    private static final WireCodec VERSIONS = new WireCodec(ApiKeys.API_VERSIONS, (short) 0);
    private static final WireCodec HANDSHAKE = new WireCodec(ApiKeys.SASL_HANDSHAKE, (short) 1);

    private final @Nullable SaslMechanism mechanism;
    private final @Nullable Destination destination;
    private final String host;
    private WireCodec awaited = VERSIONS;
    private int correlationId;

    /** Version 1, which reports the session's lifetime, needs Kafka 2.2. */
    private short authenticateVersion;

    private SaslMechanism.@Nullable Responder responder;
    private long sessionMs;

    ClientLogin(@Nullable SaslMechanism mechanism, @Nullable Destination destination, String host) {
        this.host = host;
        this.mechanism = mechanism;
        this.destination = destination;
    }

    /** The first request of the connection. */
    ByteString start() {
        return destination == null
                ? request(VERSIONS, new ApiVersionsRequestData())
                : request(Destination.VERSIONS, destination.request());
    }

    /** The first request of an authentication or re-authentication. */
    ByteString handshake() {
        String name = Objects.requireNonNull(mechanism).name();
        return request(HANDSHAKE, new SaslHandshakeRequestData().setMechanism(name));
    }

    /** The request that follows a response, or empty when the login is complete. May block; throws if it is refused. */
    Optional<ByteString> next(ByteBuffer frame) {
        if (destination != null && awaited.api() == ApiKeys.API_VERSIONS) {
            destination.check(frame);
        }
        WireCodec.Response response = awaited.decode(frame);
        if (response.correlationId() != correlationId) {
            throw new IllegalStateException(
                    "got login response " + response.correlationId() + ", not " + correlationId);
        }
        if (mechanism == null) {
            return Optional.empty();
        }
        if (response.body() instanceof ApiVersionsResponseData versions) {
            var offered = versions.apiKeys().find(ApiKeys.SASL_AUTHENTICATE.id);
            authenticateVersion = (short) (offered == null ? 0 : Math.min(1, offered.maxVersion()));
            return Optional.of(handshake());
        }
        if (response.body() instanceof SaslHandshakeResponseData handshake) {
            check(
                    handshake.errorCode(),
                    "the listener offers the SASL mechanisms " + handshake.mechanisms() + ", not " + mechanism.name()
                            + ": check sasl.mechanism and security.protocol");
            responder = mechanism.begin(host);
            return respond(new byte[0]);
        }
        SaslAuthenticateResponseData step = (SaslAuthenticateResponseData) response.body();
        check(step.errorCode(), "the broker refused the login: " + step.errorMessage());
        sessionMs = step.sessionLifetimeMs();
        return respond(step.authBytes());
    }

    /** The lifetime of the session in milliseconds; 0 if it does not expire. */
    long sessionMs() {
        return sessionMs;
    }

    private Optional<ByteString> respond(byte[] challenge) {
        WireCodec codec = new WireCodec(ApiKeys.SASL_AUTHENTICATE, authenticateVersion);
        return Objects.requireNonNull(responder)
                .respond(challenge)
                .map(bytes -> request(codec, new SaslAuthenticateRequestData().setAuthBytes(bytes)));
    }

    private ByteString request(WireCodec codec, ApiMessage body) {
        awaited = codec;
        correlationId++;
        return codec.encode("ottla-login", correlationId, body);
    }

    private static void check(short errorCode, String message) {
        if (errorCode != Errors.NONE.code()) {
            throw Errors.forCode(errorCode).exception(message);
        }
    }
}
