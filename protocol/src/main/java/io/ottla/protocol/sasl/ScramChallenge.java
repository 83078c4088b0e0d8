package io.ottla.protocol.sasl;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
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
    private final List<ScramCredential> accepted;
    private final ServerFirstMessage challenge;

    /** The credential that a client has proved to know, and the server's final message. */
    record Proof(ScramCredential credential, ServerFinalMessage confirmation) {
        boolean isFor(ScramCredential other) {
            return MessageDigest.isEqual(other.storedKey(), credential.storedKey());
        }
    }

    /** The accepted credentials have one salt. There is at least one. */
    ScramChallenge(ScramMechanism mechanism, ClientFirstMessage first, List<ScramCredential> accepted)
            throws GeneralSecurityException {
        this.formatter = new ScramFormatter(mechanism);
        this.first = first;
        this.accepted = accepted;
        ScramCredential keys = accepted.get(0);
        this.challenge =
                new ServerFirstMessage(first.nonce(), formatter.secureRandomString(), keys.salt(), keys.iterations());
    }

    byte[] message() {
        return challenge.toBytes();
    }

    /** Empty if the client's proof is wrong. */
    Optional<Proof> verify(ClientFinalMessage last) throws LoginFailure, GeneralSecurityException {
        // Old librdkafka repeats its own nonce before the combined one. Both forms contain the server's fresh nonce.
        if (!last.nonce().equals(challenge.nonce()) && !last.nonce().equals(first.nonce() + challenge.nonce())) {
            throw new LoginFailure("the SCRAM nonce does not match the challenge");
        }
        for (ScramCredential keys : accepted) {
            byte[] signature = formatter.clientSignature(keys.storedKey(), first, challenge, last);
            if (MessageDigest.isEqual(formatter.storedKey(signature, last.proof()), keys.storedKey())) {
                byte[] ownSignature = formatter.serverSignature(keys.serverKey(), first, challenge, last);
                return Optional.of(new Proof(keys, new ServerFinalMessage(null, ownSignature)));
            }
        }
        return Optional.empty();
    }
}
