package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerClientInitialResponse;

/** SASL OAUTHBEARER (RFC 7628). A refused token is answered with an error status, which the client acknowledges. */
record BearerMechanism(BearerTokens tokens) implements Mechanism {
    @Override
    public Conversation start(InetAddress client, Optional<X509Certificate> peer) {
        return new Conversation() {
            private Optional<Login> login = Optional.empty();
            private Optional<LoginFailure> failure = Optional.empty();

            @Override
            public byte[] respond(byte[] message) throws LoginFailure {
                if (failure.isPresent()) {
                    throw failure.get();
                }
                try {
                    login = Optional.of(verify(message));
                    return new byte[0];
                } catch (LoginFailure refused) {
                    failure = Optional.of(refused);
                    return failureMessage().getBytes(UTF_8);
                }
            }

            @Override
            public Optional<Login> login() {
                return login;
            }

            @Override
            public Optional<LoginFailure> pendingFailure() {
                return failure;
            }
        };
    }

    private Login verify(byte[] message) throws LoginFailure {
        OAuthBearerClientInitialResponse request;
        try {
            request = new OAuthBearerClientInitialResponse(message);
        } catch (SaslException | IllegalArgumentException e) {
            // Kafka's parser throws the second for a scheme other than Bearer.
            throw new LoginFailure("the OAUTHBEARER message is malformed");
        }
        Login login = tokens.verify(request.tokenValue());
        if (!request.authorizationId().isEmpty()
                && !request.authorizationId().equals(login.principal().getName())) {
            throw new LoginFailure("the authorization id differs from the token's subject");
        }
        return login;
    }

    @Override
    public Optional<String> unavailable() {
        return tokens.missingKeys();
    }

    @Override
    public String failureMessage() {
        return "{\"status\":\"invalid_token\"}";
    }
}
