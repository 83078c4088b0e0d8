package io.ottla.server.health;

import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.net.InetSocketAddress;

/**
 * Keeps a node unready until its advertised name has resolved once. Its parts reach the broker by that name, and the name of a
 * pod appears some seconds after the pod has started. A later failure of the DNS does not count: it would hit all nodes at once.
 */
public final class OwnNameCheck implements HealthCheck, AutoCloseable {
    private static final long RETRY_MS = 250;

    private final String host;
    private final Thread resolver;
    private volatile boolean resolved;

    private OwnNameCheck(String host) {
        this.host = host;
        this.resolver = new Thread(this::resolve, "ottla-own-name");
    }

    /** Looks the name up on a thread of its own, because a look-up can block for seconds. */
    public static OwnNameCheck start(String host) {
        OwnNameCheck check = new OwnNameCheck(host);
        check.resolver.setDaemon(true);
        check.resolver.start();
        return check;
    }

    private void resolve() {
        try {
            while (new InetSocketAddress(host, 0).isUnresolved()) {
                Thread.sleep(RETRY_MS);
            }
            resolved = true;
        } catch (InterruptedException nodeStops) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String name() {
        return "name";
    }

    @Override
    public boolean listedWhenReady() {
        return false;
    }

    @Override
    public Health check() {
        return resolved ? Health.ready() : Health.notReady("the advertised name " + host + " does not resolve yet");
    }

    @Override
    public void close() {
        resolver.interrupt();
    }
}
