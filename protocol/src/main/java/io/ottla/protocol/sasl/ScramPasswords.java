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
        Map<ScramMechanism, List<ScramCredential>> stored = stored(user);
        if (!password.isEmpty()
                && CHECKED.check(
                        all(stored),
                        password,
                        () -> stored.entrySet().stream()
                                .anyMatch(one -> matches(one.getKey(), one.getValue(), password)))) {
            return Login.ofUser(user, Login.NEVER);
        }
        throw LoginFailure.ofUser(user, knows(user));
    }

    /** Whether {@link #check} has accepted the password since the user's keys last changed. Derives no key. */
    public boolean remembers(String user, String password) {
        return CHECKED.wasRight(all(stored(user)), password);
    }

    /** How many keys this process has derived to check passwords. */
    static long derivations() {
        return DERIVATIONS.sum();
    }

    private Map<ScramMechanism, List<ScramCredential>> stored(String user) {
        Map<ScramMechanism, List<ScramCredential>> stored = new EnumMap<>(ScramMechanism.class);
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            List<ScramCredential> own = credentials.user(user, mechanism);
            stored.put(mechanism, own.isEmpty() ? List.of(credentials.decoy(user, mechanism)) : own);
        }
        return stored;
    }

    private static List<ScramCredential> all(Map<ScramMechanism, List<ScramCredential>> stored) {
        return stored.values().stream().flatMap(List::stream).toList();
    }

    /** The credentials have one salt, so one derivation serves all. */
    private static boolean matches(ScramMechanism mechanism, List<ScramCredential> stored, String password) {
        DERIVATIONS.increment();
        ScramCredential current = stored.get(0);
        byte[] derived = ScramDerivation.derive(mechanism, password, current.salt(), current.iterations())
                .storedKey();
        return stored.stream().anyMatch(one -> MessageDigest.isEqual(one.storedKey(), derived));
    }

    @Override
    public boolean knows(String user) {
        return Stream.of(ScramMechanism.values()).anyMatch(mechanism -> credentials.hasUser(user, mechanism));
    }
}
