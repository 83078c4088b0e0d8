package io.ottla.multinode.harness;

import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The Kafka ports that require TLS. {@link JavaClients} and {@link NodeView} look up their client settings here. */
public final class TlsPorts {
    private static final Map<String, Map<String, String>> BY_ADDRESS = new ConcurrentHashMap<>();

    private TlsPorts() {}

    /** Sets the client settings of all nodes of a cluster. An empty map means plaintext again. */
    public static void use(ClusterOfProcesses cluster, Map<String, String> settings) {
        cluster.nodes().forEach(node -> use(node.bootstrap(), settings));
    }

    /** The same for the Kafka port at {@code host:port}. */
    public static void use(String address, Map<String, String> settings) {
        BY_ADDRESS.put(address, settings);
    }

    static Map<String, String> settings(String bootstrap) {
        return BY_ADDRESS.getOrDefault(bootstrap.split(",")[0], Map.of());
    }

    static Socket unconnectedSocket(String address) throws IOException {
        if (settings(address).isEmpty()) {
            return new Socket();
        }
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(settings(address)));
            return factory.sslContext().getSocketFactory().createSocket();
        }
    }
}
