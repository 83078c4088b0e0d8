package io.ottla.protocol.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.keys.UsedCertificates;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS configuration of a listener. Immutable: a reload creates a new one, and open connections keep theirs. */
public final class ServerTls {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
    private static final long CLOSE_NOTIFY_TIMEOUT_MS = 250;

    private final BrokerSettings settings;
    private final TlsFiles.Keys keys;
    private final TrustManagerFactory trust;
    private final SslClientAuth clientAuth;
    private final SslContext context;
    private final SSLContext jdkContext;
    private final SslPrincipalMapper mapper;
    private final boolean hasTrustStore;

    private ServerTls(
            BrokerSettings settings, TlsFiles.Keys keys, TrustManagerFactory trust, SslClientAuth clientAuth) {
        this.settings = settings;
        this.keys = keys;
        this.trust = trust;
        this.clientAuth = clientAuth;
        this.hasTrustStore = new TlsFiles(settings).hasTrustStore();
        this.mapper = mapper(settings.getString("ssl.principal.mapping.rules"));
        this.context = TlsEngines.context(settings, keys, trust, clientAuth);
        try {
            this.jdkContext = SSLContext.getInstance("TLS");
            jdkContext.init(keys.managers().getKeyManagers(), trust.getTrustManagers(), null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    /** TLS with an RSA or EC key and default settings. */
    public static ServerTls of(KeyManagerFactory keys, TrustManagerFactory trust, SslClientAuth clientAuth) {
        return new ServerTls(
                BrokerSettings.defaults(), new TlsFiles.Keys(keys, List.of(), List.of()), trust, clientAuth);
    }

    /**
     * Reads the stores that a listener's settings name. Blocks.
     *
     * @throws IllegalArgumentException with the cause and the way out
     */
    public static ServerTls load(BrokerSettings settings, SslClientAuth clientAuth) {
        TlsFiles files = new TlsFiles(settings);
        return new ServerTls(settings, files.keys(), files.trust(), clientAuth);
    }

    /** The running keys with the trust store of these settings. Throws as {@link #load} does. */
    public ServerTls withTrustOf(BrokerSettings next, SslClientAuth nextClientAuth) {
        return new ServerTls(settings, keys, new TlsFiles(next).trust(), nextClientAuth);
    }

    /** The running keys with an empty trust store, which refuses every client certificate. */
    public ServerTls trustingNobody(SslClientAuth nextClientAuth) {
        return new ServerTls(settings, keys, new TlsFiles(settings).trustNobody(), nextClientAuth);
    }

    /** The authorities whose client certificates are accepted. */
    public List<X509Certificate> authorities() {
        return List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers());
    }

    /** The certificates whose expiry matters. The JVM's own authorities are not among them. */
    public UsedCertificates certificates() {
        return new UsedCertificates(keys.chains(), hasTrustStore ? authorities() : List.of());
    }

    private static SslPrincipalMapper mapper(String rules) {
        try {
            return SslPrincipalMapper.fromRules(rules);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "ssl.principal.mapping.rules is malformed; write rules such as RULE:^CN=([^,]*).*$/$1/L,DEFAULT",
                    e);
        }
    }

    /** Logs the engine and certificates in use, and what is risky about them. */
    public void log(String listener) {
        for (X509Certificate certificate : keys.certificates()) {
            LOG.info(
                    "Listener {} uses TLS engine={} subject={} expires={}",
                    listener,
                    context instanceof JdkSslContext ? "jdk" : "boringssl",
                    certificate.getSubjectX500Principal(),
                    certificate.getNotAfter().toInstant());
            Certificates.validityFault(certificate).ifPresent(fault -> LOG.warn("Listener {}: {}", listener, fault));
        }
        if (clientAuth != SslClientAuth.NONE) {
            LOG.info(
                    "Listener {} trusts {} certificate authorities",
                    listener,
                    authorities().size());
        }
        if (clientAuth != SslClientAuth.NONE && !hasTrustStore) {
            LOG.warn(
                    "Listener {} accepts client certificates of every authority that the JVM trusts; set ssl.truststore.location",
                    listener);
        }
    }

    /** Throws an {@link IllegalArgumentException} if clients of the running configuration could not connect to this one. */
    public void checkReplaces(ServerTls running) {
        Optional<String> fault =
                Certificates.replacementFault(running.keys.certificates(), keys.certificates(), settings);
        if (fault.isPresent()) {
            throw new IllegalArgumentException(fault.get());
        }
    }

    /** The handler for one connection. The caller limits the time of the handshake. */
    public SslHandler newHandler(ByteBufAllocator allocator) {
        SslHandler handler = context.newHandler(allocator);
        handler.setHandshakeTimeoutMillis(0);
        handler.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_TIMEOUT_MS);
        return handler;
    }

    /** The keys and the trust as a JDK context, for servers that do not use Netty. */
    public SSLContext jdkContext() {
        return jdkContext;
    }

    /** Whether clients are asked for a certificate. */
    public SslClientAuth clientAuth() {
        return clientAuth;
    }

    /** The principal of a verified client certificate; empty if no mapping rule matches. */
    public Optional<KafkaPrincipal> principal(X509Certificate certificate) {
        try {
            String name = mapper.getName(certificate.getSubjectX500Principal().getName());
            return Optional.of(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name));
        } catch (IOException noMatchingRule) {
            return Optional.empty();
        }
    }
}
