package io.ottla.multinode.harness;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The ports that require TLS. {@link JavaClients}, {@link NodeView} and {@link Health} look up their client settings here. */
public final class TlsPorts {
    private static final Map<String, Map<String, String>> BY_ADDRESS = new ConcurrentHashMap<>();
    private static final Map<Map<String, String>, HttpClient> HTTP_CLIENTS = new ConcurrentHashMap<>();

    private TlsPorts() {}

    /** Sets the client settings of all nodes of a cluster. An empty map means plaintext again. */
    public static void use(ClusterOfProcesses cluster, Map<String, String> settings) {
        cluster.nodes().forEach(node -> BY_ADDRESS.put(node.bootstrap(), settings));
    }

    /** The same for both ports of a site. */
    public static void use(Site site, Map<String, String> settings) {
        BY_ADDRESS.put(site.addresses().kafka(), settings);
        BY_ADDRESS.put(site.addresses().http(), settings);
    }

    /** The client settings for the first of these addresses. */
    public static Map<String, String> settings(String bootstrap) {
        return BY_ADDRESS.getOrDefault(bootstrap.split(",")[0], Map.of());
    }

    static Socket unconnectedSocket(String address) throws IOException {
        return settings(address).isEmpty() ? new Socket() : sockets(address).createSocket();
    }

    /** The URL of an HTTP port, without a path. */
    public static String url(String address) {
        return (settings(address).isEmpty() ? "http://" : "https://") + address;
    }

    /** A client for an HTTP port. All ports with equal settings share it. */
    public static HttpClient httpClient(String address) {
        return HTTP_CLIENTS.computeIfAbsent(settings(address), settings -> {
            HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
            return (settings.isEmpty() ? client : client.sslContext(context(address))).build();
        });
    }

    static SSLSocketFactory sockets(String address) {
        return httpClient(address).sslContext().getSocketFactory();
    }

    private static SSLContext context(String address) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(settings(address)));
            return factory.sslContext();
        }
    }
}
