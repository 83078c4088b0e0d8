package io.ottla.protocol.sasl;

import java.util.HexFormat;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.scram.ScramCredential;

/**
 * Remembers the outcome of recent password checks, so that thousands of clients with one password need one key derivation.
 * An entry applies only to the credentials that it was checked against. Wrong passwords cannot displace right ones. Thread-safe.
 */
final class CheckedPasswords {
    private static final int MAX_WRONG = 1_024;
    private static final int MAX_RIGHT = 10_000;

    private final SecretHashes wrong = new SecretHashes(MAX_WRONG);
    private final SecretHashes right = new SecretHashes(MAX_RIGHT);

    /** The result of the check, which is skipped if the password was checked against these credentials before. */
    boolean check(List<ScramCredential> stored, String password, BooleanSupplier matches) {
        String hash = hash(stored, password);
        if (right.contains(hash)) {
            return true;
        }
        if (wrong.contains(hash)) {
            return false;
        }
        boolean matched = matches.getAsBoolean();
        (matched ? right : wrong).add(hash);
        return matched;
    }

    /** Whether these credentials have accepted the password before. */
    boolean wasRight(List<ScramCredential> stored, String password) {
        return right.contains(hash(stored, password));
    }

    private static String hash(List<ScramCredential> stored, String password) {
        HexFormat hex = HexFormat.of();
        return SecretHashes.of(
                stored.stream().map(one -> hex.formatHex(one.storedKey())).collect(Collectors.joining()) + " "
                        + password);
    }
}
