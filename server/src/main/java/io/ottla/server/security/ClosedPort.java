package io.ottla.server.security;

import akka.remote.artery.tcp.SSLEngineProvider;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import scala.Option;

/** TLS without a key and without trust, so that no handshake succeeds. Akka cannot run a cluster of one without its port. */
public final class ClosedPort implements SSLEngineProvider {
    private final SSLContext context;

    public ClosedPort() {
        try {
            context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[0], new TrustManager[0], null);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has TLS 1.3", missing);
        }
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        return engine;
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return Option.apply(new IllegalStateException("this node admits no other node"));
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return verifyClientSession(host, session);
    }
}
