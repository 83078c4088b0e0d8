package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Derives SCRAM keys. */
final class ScramDerivation {
    private static final byte[] PROCESS_SECRET = ScramFormatter.secureRandomBytes(new SecureRandom());

    private ScramDerivation() {}

    static ScramCredential derive(ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        try {
            ScramFormatter formatter = new ScramFormatter(mechanism);
            return formatter.generateCredential(salt, formatter.saltedPassword(password, salt, iterations), iterations);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        }
    }

    /**
     * A credential that no password matches. Its salt is stable, so an unknown name fails like a wrong password.
     *
     * @param clusterSecret makes the salt the same on every node and after a restart, as that of a real user is
     */
    static ScramCredential decoy(ScramMechanism mechanism, String name, Optional<byte[]> clusterSecret) {
        byte[] key = keyedHash(mechanism, name);
        byte[] bits = hmac(mechanism, clusterSecret.orElse(PROCESS_SECRET), "salt of an unknown user " + name);
        // Java clients write 130 random bits in base 36 as their salt.
        String salt = new BigInteger(1, bits)
                .shiftRight(bits.length * Byte.SIZE - 130)
                .toString(36);
        return new ScramCredential(salt.getBytes(UTF_8), key, key, mechanism.minIterations());
    }

    /** An HMAC under a key that only this process has. */
    static byte[] keyedHash(ScramMechanism mechanism, String text) {
        return hmac(mechanism, PROCESS_SECRET, text);
    }

    private static byte[] hmac(ScramMechanism mechanism, byte[] key, String text) {
        try {
            return new ScramFormatter(mechanism).hmac(key, text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        }
    }
}
