package io.ottla.multinode.renewal;

import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The keys of three nodes as Kubernetes mounts them: each change is a new folder, to which a symbolic link is moved. There are
 * an old and a new CA for the cluster, an old and a new one for the listeners, and one for clients.
 */
final class MountedSecrets {
    static final String OLD = "old";
    static final String NEW = "new";

    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE";

    private final Path root;
    private int versions;

    MountedSecrets(Path root) throws IOException {
        this.root = root;
        for (String ca : List.of("cluster-old", "cluster-new", "listener-old", "listener-new")) {
            Ottla.run(
                            "cluster",
                            "certificates",
                            "--dir",
                            root.resolve(ca).toString(),
                            "n1,127.0.0.1",
                            "n2,127.0.0.1",
                            "n3,127.0.0.1")
                    .output();
        }
        Ottla.run("cluster", "certificates", "--dir", root.resolve("clients").toString(), "admin")
                .output();
        Files.writeString(root.resolve("listeners.pem"), authorities("listener", List.of(OLD, NEW)));
    }

    /** Gives every node the certificates of one generation, and the CAs of these. */
    void mount(String presented, List<String> trusted) throws IOException {
        versions++;
        for (int node = 1; node <= 3; node++) {
            Path next =
                    Files.createDirectories(root.resolve("version-" + versions).resolve("n" + node));
            Files.copy(issued("cluster", presented, node), next.resolve("node.pem"));
            Files.writeString(next.resolve("ca.pem"), authorities("cluster", trusted));
            String listener = Files.readString(issued("listener", presented, node));
            Files.writeString(next.resolve("tls.key"), listener.substring(0, listener.indexOf(CERTIFICATE)));
            Files.writeString(next.resolve("tls.crt"), listener.substring(listener.indexOf(CERTIFICATE)));
            Files.writeString(
                    next.resolve("ca.crt"),
                    authorities("listener", trusted) + Files.readString(root.resolve("clients/ca.pem")));
            Path link = Files.createSymbolicLink(root.resolve("link"), next);
            Files.move(link, folderOf(node), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** A node with mutual TLS on all ports. Its listener names the key and the chain by references. */
    NodeSettings secure(int node, NodeSettings settings) {
        Path folder = folderOf(node);
        return settings.with("ottla.cluster.certificates", folder.toString())
                .with("listeners", "SSL://127.0.0.1:0")
                .with("ssl.client.auth", "required")
                .with("config.providers", "dir")
                .with("config.providers.dir.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider")
                .with("ssl.keystore.key", "${dir:" + folder + ":tls.key}")
                .with("ssl.keystore.certificate.chain", "${dir:" + folder + ":tls.crt}")
                .with("ssl.truststore.location", folder.resolve("ca.crt").toString())
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:CN=admin");
    }

    /** The settings of a client without a certificate. */
    Map<String, String> stranger() {
        return Map.of(
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                root.resolve("listeners.pem").toString());
    }

    /** The settings of the super user. */
    Map<String, String> admin() {
        return Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", root.resolve("clients/admin/node.pem").toString(),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", root.resolve("listeners.pem").toString());
    }

    private Path folderOf(int node) {
        return root.resolve("n" + node);
    }

    private Path issued(String use, String generation, int node) {
        return root.resolve(use + "-" + generation + "/n" + node + "/node.pem");
    }

    private String authorities(String use, List<String> generations) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String generation : generations) {
            text.append(Files.readString(root.resolve(use + "-" + generation + "/ca.pem")));
        }
        return text.toString();
    }

    /** The serial numbers, in hexadecimal, of what a node presents and trusts after a {@link #mount}. */
    List<String> serials(int node) throws IOException, CertificateException {
        List<String> serials = new ArrayList<>();
        for (String file : List.of("node.pem", "ca.pem", "tls.crt", "ca.crt")) {
            String text = Files.readString(folderOf(node).resolve(file));
            byte[] certificates = text.substring(text.indexOf(CERTIFICATE)).getBytes(StandardCharsets.US_ASCII);
            CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(certificates))
                    .forEach(one -> serials.add(
                            ((X509Certificate) one).getSerialNumber().toString(16)));
        }
        return serials;
    }
}
