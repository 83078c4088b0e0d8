package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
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

    /** A credential that no password matches. It has a stable salt, so an unknown name fails like a wrong password. */
    static ScramCredential decoy(ScramMechanism mechanism, String name) {
        byte[] key = keyedHash(mechanism, name);
        // Java clients write 130 random bits in base 36 as their salt.
        String salt =
                new BigInteger(1, key).shiftRight(key.length * Byte.SIZE - 130).toString(36);
        return new ScramCredential(salt.getBytes(UTF_8), key, key, mechanism.minIterations());
    }

    /** An HMAC under a key that only this process has. */
    static byte[] keyedHash(ScramMechanism mechanism, String text) {
        try {
            return new ScramFormatter(mechanism).hmac(PROCESS_SECRET, text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        }
    }
}
