package io.ottla.protocol.sasl;

import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Remembers recent wrong passwords as keyed hashes. A misconfigured client repeats one, which then needs no key derivation
 * and delays nobody at its address. An entry applies only to the credentials that refused it. Thread-safe.
 */
final class WrongPasswords {
    private static final int MAX_ENTRIES = 1_024;

    private final Set<String> hashes = new LinkedHashSet<>();

    /** The result of the check, which is skipped if these credentials have refused the password before. */
    boolean check(List<ScramCredential> stored, String password, BooleanSupplier matches) {
        HexFormat hex = HexFormat.of();
        String keys = stored.stream().map(one -> hex.formatHex(one.storedKey())).collect(Collectors.joining());
        String hash = hex.formatHex(ScramDerivation.keyedHash(ScramMechanism.SCRAM_SHA_256, keys + " " + password));
        if (contains(hash)) {
            return false;
        }
        boolean right = matches.getAsBoolean();
        if (!right) {
            add(hash);
        }
        return right;
    }

    private synchronized boolean contains(String hash) {
        return hashes.contains(hash);
    }

    private synchronized void add(String hash) {
        hashes.add(hash);
        if (hashes.size() > MAX_ENTRIES) {
            hashes.remove(hashes.iterator().next());
        }
    }
}
