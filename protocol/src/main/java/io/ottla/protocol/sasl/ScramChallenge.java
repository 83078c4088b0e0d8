package io.ottla.protocol.sasl;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;

/**
 * The challenge of one SCRAM login, and the check of the client's proof (RFC 5802). The SASL server of kafka-clients is not used,
 * because it refuses the nonce that librdkafka before 2.6.1 sends.
 */
final class ScramChallenge {
    private final ScramFormatter formatter;
    private final ClientFirstMessage first;
    private final ScramCredential keys;
    private final ServerFirstMessage challenge;

    ScramChallenge(ScramMechanism mechanism, ClientFirstMessage first, ScramCredential keys)
            throws GeneralSecurityException {
        this.formatter = new ScramFormatter(mechanism);
        this.first = first;
        this.keys = keys;
        this.challenge =
                new ServerFirstMessage(first.nonce(), formatter.secureRandomString(), keys.salt(), keys.iterations());
    }

    /** Whether the challenge was made for this credential. */
    boolean isFor(ScramCredential credential) {
        return MessageDigest.isEqual(credential.storedKey(), keys.storedKey());
    }

    byte[] message() {
        return challenge.toBytes();
    }

    /** Returns the server's final message, or empty if the proof is wrong. */
    Optional<byte[]> verify(ClientFinalMessage last) throws LoginFailure, GeneralSecurityException {
        // Old librdkafka repeats its own nonce before the combined one. Both forms contain the server's fresh nonce.
        if (!last.nonce().equals(challenge.nonce()) && !last.nonce().equals(first.nonce() + challenge.nonce())) {
            throw new LoginFailure("the SCRAM nonce does not match the challenge");
        }
        byte[] signature = formatter.clientSignature(keys.storedKey(), first, challenge, last);
        if (!MessageDigest.isEqual(formatter.storedKey(signature, last.proof()), keys.storedKey())) {
            return Optional.empty();
        }
        byte[] ownSignature = formatter.serverSignature(keys.serverKey(), first, challenge, last);
        return Optional.of(new ServerFinalMessage(null, ownSignature).toBytes());
    }
}
