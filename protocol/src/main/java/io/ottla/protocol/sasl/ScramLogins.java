package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.jspecify.annotations.Nullable;

/** SCRAM (RFC 5802) for users and delegation tokens. */
final class ScramLogins implements Mechanism {
    /** kafka-clients parses with regular expressions that recurse for each character of a name. */
    private static final int MAX_MESSAGE_BYTES = 1024;

    private static final Pattern USER_NAME = Pattern.compile("^n,,n=([^,\\x00]+)");

    private final ScramMechanism mechanism;
    private final Credentials credentials;

    ScramLogins(ScramMechanism mechanism, Credentials credentials) {
        this.mechanism = mechanism;
        this.credentials = credentials;
    }

    @Override
    public Conversation start(InetAddress client, Optional<X509Certificate> peer) {
        return new Attempt();
    }

    @Override
    public String failureMessage() {
        return "Authentication failed during authentication due to invalid credentials with SASL mechanism "
                + mechanism.mechanismName();
    }

    @Override
    public boolean knows(Login login) {
        return login.tokenId().isPresent()
                ? credentials.token(login.tokenId().get()).isPresent()
                : credentials.hasUser(login.principal().getName(), mechanism);
    }

    /** RFC 5802 allows UTF-8 in a name and clients send it, but the parser of kafka-clients accepts only ASCII. */
    private static ClientFirstMessage parseFirst(byte[] message) throws SaslException {
        Matcher matcher = USER_NAME.matcher(new String(message, UTF_8));
        if (!matcher.find()) {
            return new ClientFirstMessage(message);
        }
        String name = matcher.group(1);
        ClientFirstMessage rest =
                new ClientFirstMessage(matcher.replaceFirst("n,,n=user").getBytes(UTF_8));
        return new ClientFirstMessage(name, rest.nonce(), rest.extensions().map());
    }

    /** One client's exchange. */
    private final class Attempt implements Conversation {
        private @Nullable ScramChallenge challenge;
        private boolean proved;
        private Optional<Login> claimed = Optional.empty();
        private LoginFailure failure = new LoginFailure("the SCRAM message is malformed");

        @Override
        public byte[] respond(byte[] message) throws LoginFailure {
            if (message.length > MAX_MESSAGE_BYTES) {
                throw new LoginFailure("the SCRAM message is longer than " + MAX_MESSAGE_BYTES + " bytes");
            }
            try {
                return challenge == null
                        ? begin(parseFirst(message))
                        : finish(challenge, new ClientFinalMessage(message));
            } catch (SaslException | GeneralSecurityException | RuntimeException e) {
                throw failure; // The parser's message may quote the client's proof.
            }
        }

        private byte[] begin(ClientFirstMessage first) throws LoginFailure, GeneralSecurityException {
            String name = ScramFormatter.username(first.saslName());
            String actsAs = ScramFormatter.username(first.authorizationId());
            if (!actsAs.isEmpty() && !actsAs.equals(name)) {
                throw new LoginFailure("the authorization id differs from the user name");
            }
            challenge = new ScramChallenge(
                    mechanism,
                    first,
                    first.extensions().tokenAuthenticated() ? List.of(tokenKeys(name)) : userKeys(name));
            return challenge.message();
        }

        private byte[] finish(ScramChallenge sent, ClientFinalMessage last)
                throws LoginFailure, GeneralSecurityException {
            ScramChallenge.Proof proof = sent.verify(last).orElseThrow(() -> failure);
            if (claimed.filter(login -> isCurrent(login, proof)).isEmpty()) {
                throw new LoginFailure("the credential was changed or removed during the login");
            }
            proved = true;
            return proof.confirmation().toBytes();
        }

        private boolean isCurrent(Login login, ScramChallenge.Proof proof) {
            return login.tokenId().isPresent()
                    ? knows(login)
                    : credentials.user(login.principal().getName(), mechanism).stream()
                            .anyMatch(proof::isFor);
        }

        private List<ScramCredential> userKeys(String name) {
            ScramCredential decoy = credentials.decoy(name, mechanism);
            List<ScramCredential> stored = credentials.user(name, mechanism);
            claimed = stored.isEmpty() ? Optional.empty() : Optional.of(Login.ofUser(name, Login.NEVER));
            failure = LoginFailure.ofUser(name, claimed.isPresent());
            return stored.isEmpty() ? List.of(decoy) : stored;
        }

        private ScramCredential tokenKeys(String id) {
            ScramCredential decoy = credentials.decoy("token " + id, mechanism);
            claimed = credentials.token(id);
            failure = new LoginFailure(
                    (claimed.isPresent() ? "wrong HMAC for" : "unknown or expired") + " delegation token " + id);
            return credentials
                    .tokenPassword(id)
                    .map(password -> ScramDerivation.derive(mechanism, password, decoy.salt(), decoy.iterations()))
                    .orElse(decoy);
        }

        @Override
        public Optional<Login> login() {
            return proved ? claimed : Optional.empty();
        }
    }
}
