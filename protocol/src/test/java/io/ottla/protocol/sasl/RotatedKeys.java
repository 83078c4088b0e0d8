package io.ottla.protocol.sasl;

import io.ottla.actors.metadata.security.ScramKeys;
import java.security.GeneralSecurityException;
import java.util.Base64;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** The keys of a user who has changed the password and kept the old one. */
final class RotatedKeys {
    private RotatedKeys() {}

    static ScramKeys of(ScramMechanism mechanism, String old, String current, long untilMs)
            throws GeneralSecurityException {
        ScramKeys before = ScramKeys.ofPassword(mechanism, old);
        byte[] salt = Base64.getDecoder().decode(before.salt());
        byte[] salted = new ScramFormatter(mechanism).saltedPassword(current, salt, before.iterations());
        return ScramKeys.ofSaltedPassword(mechanism, salt, salted, before.iterations())
                .keeping(before, 0, untilMs);
    }
}
