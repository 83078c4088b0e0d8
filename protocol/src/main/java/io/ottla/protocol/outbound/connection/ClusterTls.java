package io.ottla.protocol.outbound.connection;

import akka.actor.setup.ActorSystemSetup;
import akka.actor.setup.Setup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import io.ottla.keys.Reloader;
import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.tls.ServerTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

    private static final Logger LOG = LoggerFactory.getLogger(ClusterTls.class);
    private static final Duration RELOAD_INTERVAL = Duration.ofMillis(500);

    private final Path folder;
    private final Reloader reloader;
    private volatile NodeCertificates current;

    /** Reads a node's folder. Fails if its certificate has expired, does not match its key, or was signed by another CA. */
    public ClusterTls(Path folder) throws IOException, GeneralSecurityException {
        this.folder = folder;
        this.reloader = new Reloader("This node", "cluster certificates", version(folder));
        this.current = NodeCertificates.read(folder);
    }

    /** Gives new connections the folder's current files, for as long as the actor system runs. */
    public void follow(ActorSystem<?> system) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        RELOAD_INTERVAL,
                        RELOAD_INTERVAL,
                        this::refresh,
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    /** Reads the files again if they have changed. Blocks. */
    synchronized void refresh() {
        if (reloader.refresh(version(folder), () -> current = NodeCertificates.readAgain(folder))) {
            UsedCertificates used = current.used();
            LOG.info(
                    "This node uses new cluster certificates expires={} authorities={}",
                    used.presented().get(0).getNotAfter().toInstant(),
                    used.trusted().size());
        }
    }

    private static List<String> version(Path folder) {
        return Stream.of(CA_FILE, NODE_FILE)
                .map(name -> Reloader.versionOf(folder.resolve(name).toString()))
                .toList();
    }

    /** Whether changed files could not be applied. */
    public boolean isOutdated() {
        return reloader.isOutdated();
    }

    /** The TLS that an actor system was started with, if any. */
    public static Optional<ClusterTls> of(ActorSystem<?> system) {
        return system.classicSystem().settings().setup().get(ClusterTls.class);
    }

    /** Makes Artery's {@code tls-tcp} transport and the node's outbound connections use this certificate. */
    public ActorSystemSetup actorSystemSetup() {
        return and(SSLEngineProviderSetup.create(system -> this));
    }

    /** The node's certificate and the CAs that it trusts. */
    public UsedCertificates certificates() {
        return current.used();
    }

    /** Makes client sockets that show the node's certificate. */
    public SSLSocketFactory sockets() {
        return current.context().getSocketFactory();
    }

    /** The TLS of the internal listener. Ask again for each connection. */
    public ServerTls listenerTls() {
        return current.listenerTls();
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
        SSLEngine engine = current.context().createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(new String[] {NodeCertificates.PROTOCOL});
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
