package io.ottla.clients;

import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Type.PASSWORD;
import static org.apache.kafka.common.config.ConfigDef.Type.STRING;

import io.ottla.keys.ReloadingEngines;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The settings that say which cluster a node's own clients reach, and as which principal. */
public final class ClientSettings {
    private ClientSettings() {}

    /** The settings, without their prefix. The names are those of Kafka's clients. */
    public static ConfigDef definition() {
        return new ConfigDef()
                .define(
                        "bootstrap.servers",
                        STRING,
                        null,
                        MEDIUM,
                        "The cluster that the REST proxy and the schema registry serve, as"
                                + " HOST:PORT,HOST:PORT; by default this node's own. It may be a cluster of Apache"
                                + " Kafka.")
                .define(
                        "security.protocol",
                        STRING,
                        "PLAINTEXT",
                        ValidString.in("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"),
                        MEDIUM,
                        "How to connect to that cluster.")
                .define("sasl.mechanism", STRING, "GSSAPI", MEDIUM, "For example PLAIN or SCRAM-SHA-512.")
                .define(
                        "sasl.jaas.config",
                        PASSWORD,
                        null,
                        MEDIUM,
                        "The login module and its credentials. All HTTP callers act as this principal.")
                .define(
                        "ssl.truststore.location",
                        STRING,
                        null,
                        MEDIUM,
                        "The trusted certificates; by default those of the JDK.")
                .define("ssl.truststore.type", STRING, "JKS", MEDIUM, "JKS, PKCS12 or PEM.")
                .define("ssl.truststore.password", PASSWORD, null, MEDIUM, "The truststore's password; not for PEM.")
                .define("ssl.keystore.location", STRING, null, MEDIUM, "The client certificate and its private key.")
                .define("ssl.keystore.type", STRING, "JKS", MEDIUM, "JKS, PKCS12 or PEM.")
                .define("ssl.keystore.password", PASSWORD, null, MEDIUM, "The keystore's password; not for PEM.")
                .define("ssl.key.password", PASSWORD, null, MEDIUM, "The private key's password.");
    }

    /**
     * Loads the stores and parses the JAAS line, as far as the protocol uses them. Opens no connection.
     *
     * @throws IllegalArgumentException with one line that starts with the setting's name
     */
    public static void check(AbstractConfig settings) {
        String protocol = settings.getString("security.protocol");
        if (protocol.endsWith("SSL")) {
            checkStore("ssl.truststore.location", settings.originalsWithPrefix("ssl.truststore.", false));
            checkStore("ssl.keystore.location", settings.originalsWithPrefix("ssl.key", false));
        }
        if (protocol.startsWith("SASL")) {
            try {
                for (var module :
                        JaasContext.loadClientContext(settings.values()).configurationEntries()) {
                    Class.forName(module.getLoginModuleName());
                }
            } catch (RuntimeException | ClassNotFoundException e) {
                // The parser's message may quote the password.
                throw new IllegalArgumentException("sasl.jaas.config is missing, malformed or names an unknown login"
                        + " module; write: MODULE required username=\"...\" password=\"...\";");
            }
        }
    }

    private static void checkStore(String name, Map<String, Object> store) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(store));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    name + " cannot be loaded (" + e.getMessage() + "); check the file, its type and its password", e);
        }
    }

    /**
     * Clients with these settings.
     *
     * @param ownListener the address of the node's own broker
     */
    public static ClusterClients clients(AbstractConfig settings, String ownListener) {
        Map<String, Object> security = new HashMap<>(settings.originals());
        if (settings.getString("security.protocol").endsWith("SSL")) {
            security.put("ssl.engine.factory.class", ReloadingEngines.class.getName());
        }
        return new ClusterClients(
                Objects.requireNonNullElse(settings.getString("bootstrap.servers"), ownListener), security);
    }
}
