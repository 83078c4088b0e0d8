package io.ottla.protocol.sasl;

import io.ottla.actors.config.BrokerSettings;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * The SASL mechanisms of a listener.
 *
 * @param enabled by name, in the order of {@code sasl.enabled.mechanisms}
 * @param bearer the token verifier, if OAUTHBEARER is enabled
 */
public record SaslOptions(Map<String, Enabled> enabled, Optional<BearerTokens> bearer) {
    private static final String WAY_OUT =
            "set sasl.enabled.mechanisms to some of SCRAM-SHA-512, SCRAM-SHA-256, PLAIN, OAUTHBEARER, GSSAPI";

    /** A mechanism and its {@code connections.max.reauth.ms}. */
    public record Enabled(Mechanism mechanism, long maxReauthMs) {}

    /** PLAIN alone, with the given check. */
    public static SaslOptions plain(PasswordLogin passwords) {
        return new SaslOptions(Map.of("PLAIN", new Enabled(new PlainMechanism(passwords), 0)), Optional.empty());
    }

    /**
     * Reads a listener's settings. Blocks.
     *
     * @param running what the listener uses now; a reload keeps its token verifier with the keys, and does not check its keytab again
     * @throws IllegalArgumentException with the cause and the way out
     */
    public static SaslOptions load(
            String listener, BrokerSettings broker, Credentials credentials, Optional<SaslOptions> running) {
        Map<String, Enabled> enabled = new LinkedHashMap<>();
        Optional<BearerTokens> bearer = Optional.empty();
        for (String written : broker.forListener(listener).getList("sasl.enabled.mechanisms")) {
            String name = written.toUpperCase(Locale.ROOT);
            BrokerSettings settings = broker.forMechanism(listener, name);
            settings.refusePlugins("sasl.server.callback.handler.class", "sasl.oauthbearer.jwt.validator.class");
            Mechanism mechanism = switch (name) {
                case "PLAIN" ->
                    new PlainMechanism(
                            JaasUsers.load(listener, settings).orElseGet(() -> new ScramPasswords(credentials)));
                case "SCRAM-SHA-256", "SCRAM-SHA-512" ->
                    new ScramLogins(ScramMechanism.forMechanismName(name), credentials);
                case "OAUTHBEARER" ->
                    new BearerMechanism(
                            running.flatMap(SaslOptions::bearer).orElseGet(() -> new BearerTokens(settings)));
                case "GSSAPI" ->
                    KerberosLogins.load(
                                    listener,
                                    settings,
                                    running.map(now -> now.enabled.get(name)).map(Enabled::mechanism))
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "Kerberos (GSSAPI, Kafka's default mechanism) needs a keytab; name it in listener.name."
                                            + listener.toLowerCase(Locale.ROOT)
                                            + ".gssapi.sasl.jaas.config, or " + WAY_OUT));
                default ->
                    throw new IllegalArgumentException("the SASL mechanism " + written + " is unknown; " + WAY_OUT);
            };
            if (mechanism instanceof BearerMechanism oauth) {
                bearer = Optional.of(oauth.tokens());
            }
            enabled.put(name, new Enabled(mechanism, settings.getLong("connections.max.reauth.ms")));
        }
        if (enabled.isEmpty()) {
            throw new IllegalArgumentException("no SASL mechanism is enabled; " + WAY_OUT);
        }
        return new SaslOptions(Collections.unmodifiableMap(enabled), bearer);
    }

    /** The password check of PLAIN, if it is enabled. */
    public Optional<PasswordLogin> passwords() {
        return Optional.ofNullable(enabled.get("PLAIN")).map(plain -> ((PlainMechanism) plain.mechanism()).passwords());
    }
}
