package io.ottla.server.cli.options;

import io.ottla.server.cli.command.CommandFailure;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** Builds and interprets the security settings of a Kafka client. */
public final class ClientSecurity {
    static final String PROTOCOL = "security.protocol";
    static final String MECHANISM = "sasl.mechanism";
    static final String JAAS = "sasl.jaas.config";

    private ClientSecurity() {}

    static boolean usesTls(Map<String, String> settings) {
        return protocol(settings).endsWith("SSL");
    }

    /** Whether the protocol has a login. */
    public static boolean usesSasl(Map<String, String> settings) {
        return protocol(settings).startsWith("SASL");
    }

    /** Switches TLS on and trusts the certificates in a PEM file. */
    public static void addTrust(Map<String, String> settings, Path certificates) {
        addTrust(settings, "location", certificates.toAbsolutePath().toString());
    }

    /** Switches TLS on and trusts the PEM certificates that one setting of the trust store gives. */
    static void addTrust(Map<String, String> settings, String kind, String value) {
        settings.put(PROTOCOL, usesSasl(settings) ? "SASL_SSL" : "SSL");
        settings.keySet().removeIf(name -> name.startsWith("ssl.truststore."));
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore." + kind, value);
    }

    /** Switches SASL on, with SCRAM-SHA-512 unless the settings name another password mechanism. */
    public static void addLogin(Map<String, String> settings, String user, String password) {
        settings.put(PROTOCOL, usesTls(settings) ? "SASL_SSL" : "SASL_PLAINTEXT");
        if (settings.remove(MECHANISM, "OAUTHBEARER")) {
            settings.remove("sasl.login.callback.handler.class");
        }
        settings.putIfAbsent(MECHANISM, "SCRAM-SHA-512");
        String module = "PLAIN".equals(settings.get(MECHANISM)) ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        settings.put(
                JAAS,
                "org.apache.kafka.common.security." + module + " required username=" + quote(user) + " password="
                        + quote(password) + ";");
    }

    /** The user of the login, if the settings have one. */
    public static Optional<String> user(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(JAAS))
                .filter(jaas -> !jaas.strip().startsWith("${"))
                .map(jaas -> loginOptions(jaas).get("username"))
                .map(Object::toString);
    }

    /** The login as {@code user:password}, if the settings have one. */
    static Optional<String> userInfo(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(JAAS))
                .map(ClientSecurity::loginOptions)
                .filter(options -> options.containsKey("username") && options.containsKey("password"))
                .map(options -> options.get("username") + ":" + options.get("password"));
    }

    /** Parses a JAAS entry. The parser's own error is dropped because it can quote the password. */
    static Map<String, Object> loginOptions(String jaas) {
        try {
            return new HashMap<>(JaasContext.loadClientContext(Map.of(JAAS, new Password(jaas)))
                    .configurationEntries()
                    .get(0)
                    .getOptions());
        } catch (IllegalArgumentException | KafkaException malformed) {
            throw new CommandFailure("--client-config: " + JAAS
                    + " must have the form: MODULE required username=\"NAME\" password=\"PASSWORD\";");
        }
    }

    private static String protocol(Map<String, String> settings) {
        return settings.getOrDefault(PROTOCOL, "").strip().toUpperCase(Locale.ROOT);
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
