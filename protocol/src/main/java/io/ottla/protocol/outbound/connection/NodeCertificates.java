package io.ottla.protocol.outbound.connection;

import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.tls.Certificates;
import io.ottla.protocol.tls.Pem;
import io.ottla.protocol.tls.ServerTls;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.config.SslClientAuth;

/** What a node's folder of certificates held at one time. */
record NodeCertificates(SSLContext context, ServerTls listenerTls, UsedCertificates used) {
    static final String PROTOCOL = "TLSv1.3";

    /** Reads a folder. Fails if its certificate has expired, does not match its key, or was signed by another CA. */
    static NodeCertificates read(Path folder) throws IOException, GeneralSecurityException {
        List<X509Certificate> authorities = Pem.certificates(TextFiles.read(folder.resolve(ClusterTls.CA_FILE)));
        TrustManagerFactory trust = trusting(authorities);
        String pem = TextFiles.read(folder.resolve(ClusterTls.NODE_FILE));
        PrivateKey key = Pem.privateKey(pem, Optional.empty());
        List<X509Certificate> given = Pem.certificates(pem);
        X509Certificate[] chain = Certificates.chain(key, given).toArray(X509Certificate[]::new);
        // The node's Kafka clients read this file with Kafka's stricter parser.
        if (!pem.contains("BEGIN PRIVATE KEY") || !given.get(0).equals(chain[0])) {
            throw new KeyException(
                    ClusterTls.NODE_FILE + " needs a PKCS#8 key (openssl pkcs8 -topk8 -nocrypt), and the node's"
                            + " certificate before any other");
        }
        ((X509TrustManager) trust.getTrustManagers()[0]).checkClientTrusted(chain, "UNKNOWN");
        KeyStore own = emptyStore();
        own.setKeyEntry("node", key, new char[0], chain);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, new char[0]);
        SSLContext context = SSLContext.getInstance(PROTOCOL);
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return new NodeCertificates(
                context,
                ServerTls.of(keys, trust, SslClientAuth.REQUIRED),
                new UsedCertificates(List.of(chain), authorities));
    }

    /** As {@link #read}, for a reload. It throws an {@link IllegalArgumentException} with the folder and the cause. */
    static NodeCertificates readAgain(Path folder) {
        try {
            return read(folder);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    folder + " is unusable (" + e + "): " + ClusterTls.CA_FILE + " must hold the CA of a valid "
                            + ClusterTls.NODE_FILE,
                    e);
        }
    }

    private static TrustManagerFactory trusting(List<X509Certificate> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore store = emptyStore();
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        return trust;
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
