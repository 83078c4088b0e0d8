package io.ottla.actors.metadata.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * What a server stores of a SCRAM password (RFC 5802). The salt and the keys are in base64.
 *
 * @param old the password before this one, if it was kept. It has the same salt and iterations, because a server names them before
 *     it knows which password the client has.
 */
public record ScramKeys(
        String salt,
        String storedKey,
        String serverKey,
        int iterations,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Old> old) {
    /** The keys of an old password, and when it ends in milliseconds since the epoch. */
    public record Old(String storedKey, String serverKey, long untilMs) {
        @Override
        public String toString() {
            return "Old[untilMs=" + untilMs + "]";
        }
    }

    /** Derives the keys from a password, with a random salt. Takes milliseconds, so not for an event loop. */
    public static ScramKeys ofPassword(ScramMechanism mechanism, String password) {
        return of(formatter(mechanism).generateCredential(password, mechanism.minIterations()));
    }

    /** Derives the keys from the salted password that a client has computed. */
    public static ScramKeys ofSaltedPassword(
            ScramMechanism mechanism, byte[] salt, byte[] saltedPassword, int iterations) {
        return of(formatter(mechanism).generateCredential(salt, saltedPassword, iterations));
    }

    /** The credentials that log in at this time, the current one first. */
    public List<ScramCredential> credentials(long nowMs) {
        return Stream.concat(
                        Stream.of(credential(storedKey, serverKey)),
                        oldAt(nowMs).map(kept -> credential(kept.storedKey(), kept.serverKey())).stream())
                .toList();
    }

    /** The old password, unless it has ended by this time. */
    public Optional<Old> oldAt(long nowMs) {
        return old.filter(kept -> nowMs < kept.untilMs());
    }

    /** Whether a client derives both in the same way. */
    public boolean sharesSalt(ScramKeys other) {
        return salt.equals(other.salt) && iterations == other.iterations;
    }

    /** These keys, with the replaced password as the old one. Setting the same password again only moves the end of its old one. */
    public ScramKeys keeping(ScramKeys replaced, long nowMs, long untilMs) {
        return withOld(
                storedKey.equals(replaced.storedKey)
                        ? replaced.oldAt(nowMs).map(kept -> new Old(kept.storedKey(), kept.serverKey(), untilMs))
                        : Optional.of(new Old(replaced.storedKey, replaced.serverKey, untilMs)));
    }

    /** The current password alone. */
    public ScramKeys withoutOld() {
        return withOld(Optional.empty());
    }

    private ScramKeys withOld(Optional<Old> kept) {
        return new ScramKeys(salt, storedKey, serverKey, iterations, kept);
    }

    private ScramCredential credential(String stored, String server) {
        Base64.Decoder base64 = Base64.getDecoder();
        return new ScramCredential(base64.decode(salt), base64.decode(stored), base64.decode(server), iterations);
    }

    @Override
    public String toString() {
        return "ScramKeys[iterations=" + iterations + "]";
    }

    private static ScramKeys of(ScramCredential credential) {
        Base64.Encoder base64 = Base64.getEncoder();
        return new ScramKeys(
                base64.encodeToString(credential.salt()),
                base64.encodeToString(credential.storedKey()),
                base64.encodeToString(credential.serverKey()),
                credential.iterations(),
                Optional.empty());
    }

    private static ScramFormatter formatter(ScramMechanism mechanism) {
        try {
            return new ScramFormatter(mechanism);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism.mechanismName(), e);
        }
    }
}
