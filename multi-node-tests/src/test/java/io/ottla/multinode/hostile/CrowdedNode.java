package io.ottla.multinode.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * The set-up of a small secured node: a plaintext listener whose clients may do everything, one with logins, TLS on the HTTP port
 * and certificates between nodes. Alice may do everything, and Mallory nothing.
 *
 * @param folder holds the certificates
 * @param logins the address of the listener with logins
 * @param nodes the address of the port for other nodes
 */
record CrowdedNode(Path folder, String logins, String nodes) {
    static final int HEAP_MIB = 128;
    static final String PASSWORD = "secret";

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    static CrowdedNode in(Path folder) {
        Ottla.run("cluster", "certificates", "--dir", folder.toString(), "node,127.0.0.1")
                .output();
        List<String> addresses = FreePorts.addresses(2);
        return new CrowdedNode(folder, addresses.get(0), addresses.get(1));
    }

    NodeSettings settings(NodeSettings base) {
        return base.withHeapMiB(HEAP_MIB)
                .withOption("--akka=" + nodes)
                .with("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://" + logins)
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with("connection.failed.authentication.delay.ms", "3000")
                .with(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        PLAIN + "user_alice=\"%s\" user_mallory=\"%<s\";".formatted(PASSWORD))
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:alice")
                .with("ottla.cluster.certificates", folder + "/node")
                .with("ottla.http.ssl.keystore.location", folder + "/node/node.pem")
                .with("ottla.http.ssl.truststore.location", folder + "/ca.pem");
    }

    /** The settings of Alice's Kafka clients. */
    static Map<String, Object> alice() {
        return login("alice");
    }

    static Map<String, Object> login(String user) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=\"" + user + "\" password=\"" + PASSWORD + "\";");
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** Trusts the HTTP port. */
    SSLContext tls() {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef()
                    .withClientSslSupport()
                    .parse(Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", folder + "/ca.pem")));
            return factory.sslContext();
        }
    }
}
