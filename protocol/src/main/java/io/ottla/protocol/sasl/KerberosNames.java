package io.ottla.protocol.sasl;

import io.ottla.actors.config.BrokerSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.apache.kafka.common.security.kerberos.BadFormatString;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;

/** Maps Kerberos principals to user names by {@code sasl.kerberos.principal.to.local.rules}. Immutable. */
record KerberosNames(KerberosShortNamer rules) {
    private static final String SETTING = "sasl.kerberos.principal.to.local.rules";

    /**
     * Reads the rules. DEFAULT is for the default realm of krb5.conf, or else for that of the listener's principal.
     *
     * @throws IllegalArgumentException that names the first bad rule
     */
    static KerberosNames load(BrokerSettings settings, KerberosPrincipal own) {
        List<String> rules = settings.getList(SETTING);
        if (rules.isEmpty()) {
            throw new IllegalArgumentException(SETTING + " is empty, so nobody could log in; write DEFAULT");
        }
        String realm = defaultRealm(own);
        for (String rule : rules) {
            fault(realm, rule).ifPresent(fault -> {
                throw new IllegalArgumentException(SETTING + " has the bad rule " + rule + " (" + fault
                        + "); write DEFAULT or RULE:[N:FORMAT](REGEX)s/FROM/TO/, without commas");
            });
        }
        return new KerberosNames(KerberosShortNamer.fromUnparsedRules(realm, rules));
    }

    /** The user name of a principal such as {@code alice@EXAMPLE.COM}. */
    String userOf(String principal) throws LoginFailure {
        try {
            String user = rules.shortName(KerberosName.parse(principal));
            if (user.isEmpty()) {
                throw new LoginFailure(SETTING + " gives " + principal + " an empty name");
            }
            return user;
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new LoginFailure(SETTING + " gives " + principal + " no name: " + e.getMessage());
        }
    }

    private static String defaultRealm(KerberosPrincipal own) {
        try {
            return new KerberosPrincipal("anybody").getRealm();
        } catch (IllegalArgumentException notConfigured) {
            return own.getRealm();
        }
    }

    /** Kafka's parser checks a rule's format only when it is applied. */
    private static Optional<String> fault(String realm, String rule) {
        return Stream.of("user@" + realm, "service/host@" + realm)
                .flatMap(sample -> fault(realm, rule, sample).stream())
                .findFirst();
    }

    private static Optional<String> fault(String realm, String rule, String sample) {
        try {
            KerberosShortNamer.fromUnparsedRules(realm, List.of(rule)).shortName(KerberosName.parse(sample));
            return Optional.empty();
        } catch (BadFormatString | IllegalArgumentException | IndexOutOfBoundsException e) {
            return String.valueOf(e.getMessage()).lines().findFirst();
        } catch (IOException notForThisSample) {
            return Optional.empty();
        }
    }
}
