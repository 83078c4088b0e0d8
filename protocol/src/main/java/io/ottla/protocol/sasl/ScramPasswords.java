package io.ottla.protocol.sasl;

import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Checks a clear password against a user's SCRAM keys. */
public record ScramPasswords(Credentials credentials) implements PasswordLogin {
    private static final CheckedPasswords CHECKED = new CheckedPasswords();
    private static final LongAdder DERIVATIONS = new LongAdder();

    /** A wrong password and an unknown user both cost one derivation for each mechanism. */
    @Override
    public Login check(String user, String password, Optional<X509Certificate> peer) throws LoginFailure {
        Map<ScramMechanism, ScramCredential> stored = stored(user);
        if (!password.isEmpty()
                && CHECKED.check(
                        List.copyOf(stored.values()),
                        password,
                        () -> stored.entrySet().stream()
                                .anyMatch(one -> matches(one.getKey(), one.getValue(), password)))) {
            return Login.ofUser(user, Login.NEVER);
        }
        throw LoginFailure.ofUser(user, knows(user));
    }

    /** Whether {@link #check} has accepted the password since the user's keys last changed. Derives no key. */
    public boolean remembers(String user, String password) {
        return CHECKED.wasRight(List.copyOf(stored(user).values()), password);
    }

    /** How many keys this process has derived to check passwords. */
    static long derivations() {
        return DERIVATIONS.sum();
    }

    private Map<ScramMechanism, ScramCredential> stored(String user) {
        Map<ScramMechanism, ScramCredential> stored = new EnumMap<>(ScramMechanism.class);
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            stored.put(
                    mechanism, credentials.user(user, mechanism).orElseGet(() -> credentials.decoy(user, mechanism)));
        }
        return stored;
    }

    private static boolean matches(ScramMechanism mechanism, ScramCredential stored, String password) {
        DERIVATIONS.increment();
        return MessageDigest.isEqual(
                stored.storedKey(),
                ScramDerivation.derive(mechanism, password, stored.salt(), stored.iterations())
                        .storedKey());
    }

    @Override
    public boolean knows(String user) {
        return Stream.of(ScramMechanism.values())
                .anyMatch(mechanism -> credentials.user(user, mechanism).isPresent());
    }
}
