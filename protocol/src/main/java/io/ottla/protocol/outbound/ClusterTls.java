package io.ottla.protocol.outbound;

import akka.actor.setup.ActorSystemSetup;
import akka.actor.setup.Setup;
import akka.actor.typed.ActorSystem;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import io.ottla.protocol.tls.Certificates;
import io.ottla.protocol.tls.Pem;
import io.ottla.protocol.tls.ServerTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.config.SslClientAuth;
import scala.Option;

/**
 * Mutual TLS between nodes, for Artery and the internal listener. A peer is a node if the cluster's CA signed its
 * certificate. Host names are not checked, so a node may change its address. Thread-safe.
 */
public final class ClusterTls extends Setup implements SSLEngineProvider {
    /** The file with the certificates of the trusted CAs. */
    public static final String CA_FILE = "ca.pem";

    /** The file with the node's private key and certificate chain. */
    public static final String NODE_FILE = "node.pem";

    private static final String PROTOCOL = "TLSv1.3";

    private final KeyManagerFactory keys;
    private final TrustManagerFactory trust;
    private final SSLContext context;
    private final Instant expiry;

    /** Reads a node's folder. Fails if its certificate has expired, does not match its key, or was signed by another CA. */
    public ClusterTls(Path folder) throws IOException, GeneralSecurityException {
        KeyStore authorities = emptyStore();
        for (X509Certificate authority : Pem.certificates(Files.readString(folder.resolve(CA_FILE)))) {
            authorities.setCertificateEntry("ca-" + authorities.size(), authority);
        }
        trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(authorities);

        String pem = Files.readString(folder.resolve(NODE_FILE));
        PrivateKey key = Pem.privateKey(pem, Optional.empty());
        List<X509Certificate> given = Pem.certificates(pem);
        X509Certificate[] chain = Certificates.chain(key, given).toArray(X509Certificate[]::new);
        // The node's Kafka clients read this file with Kafka's stricter parser.
        if (!pem.contains("BEGIN PRIVATE KEY") || !given.get(0).equals(chain[0])) {
            throw new KeyException(NODE_FILE + " needs a PKCS#8 key (openssl pkcs8 -topk8 -nocrypt), and the node's"
                    + " certificate before any other");
        }
        expiry = chain[0].getNotAfter().toInstant();
        ((X509TrustManager) trust.getTrustManagers()[0]).checkClientTrusted(chain, "UNKNOWN");
        KeyStore own = emptyStore();
        own.setKeyEntry("node", key, new char[0], chain);
        keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, new char[0]);

        context = SSLContext.getInstance(PROTOCOL);
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    /** The TLS that an actor system was started with, if any. */
    static Optional<ClusterTls> of(ActorSystem<?> system) {
        return system.classicSystem().settings().setup().get(ClusterTls.class);
    }

    /** Makes Artery's {@code tls-tcp} transport and the node's outbound connections use this certificate. */
    public ActorSystemSetup actorSystemSetup() {
        return and(SSLEngineProviderSetup.create(system -> this));
    }

    /** When the node's certificate expires. */
    public Instant expiry() {
        return expiry;
    }

    /** The TLS of the internal listener. */
    public ServerTls listenerTls() {
        return ServerTls.of(keys, trust, SslClientAuth.REQUIRED);
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        SSLEngine engine = engine(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return engine(true);
    }

    /** An engine without a peer address resumes no session, so every connection checks the certificates. */
    private SSLEngine engine(boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(new String[] {PROTOCOL});
        return engine;
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return Option.empty();
    }
}
