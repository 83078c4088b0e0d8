package io.ottla.protocol.listener;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.keys.Reloader;
import io.ottla.protocol.sasl.Credentials;
import io.ottla.protocol.tls.TlsFiles;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A listener's current security. It follows changed files and settings; an unusable change is logged once and retried. */
public final class ReloadingSecurity implements Supplier<ListenerSecurity> {
    private final String name;
    private final Credentials credentials;
    private final Reloader sasl;
    private final Reloader tls;
    private final Reloader trust;
    private volatile ListenerSecurity current;

    /** Loads as {@link ListenerSecurity#load} does. */
    public ReloadingSecurity(Listener listener, BrokerSettings broker, Credentials credentials) {
        this.name = listener.name();
        this.credentials = credentials;
        String owner = "Listener " + name;
        this.sasl = new Reloader(owner, "SASL settings", broker.securityValues());
        this.tls = new Reloader(owner, "TLS settings", tlsVersion(broker));
        this.trust = new Reloader(owner, "trust store", trustVersion(broker));
        this.current = ListenerSecurity.load(listener, broker, credentials, Optional.empty());
    }

    @Override
    public ListenerSecurity get() {
        return current;
    }

    /** Whether a changed file or setting could not be applied. */
    public boolean isOutdated() {
        return tls.isOutdated() || sasl.isOutdated();
    }

    /** Applies the stored dynamic settings before any client has connected, so the certificate's names may differ. */
    public synchronized void start(BrokerSettings broker) {
        if (!refresh(broker, false)) {
            current.tls().ifPresent(running -> running.log(name));
        }
    }

    /** Reloads what has changed. Blocks. */
    public synchronized void refresh(BrokerSettings broker) {
        refresh(broker, true);
    }

    /** Returns whether TLS was reloaded. A broken certificate file must not keep a removed PLAIN user alive, so each part reloads alone. */
    private boolean refresh(BrokerSettings broker, boolean serving) {
        if (current.sasl().isPresent()) {
            sasl.refresh(broker.securityValues(), () -> current = current.reloadSasl(name, broker, credentials));
            current.sasl()
                    .orElseThrow()
                    .enabled()
                    .values()
                    .forEach(enabled -> enabled.mechanism().refresh());
        }
        if (current.tls().isEmpty()) {
            return false;
        }
        List<Object> trustVersion = trustVersion(broker);
        boolean reloaded = tls.refresh(tlsVersion(broker), () -> current = current.reloadTls(name, broker, serving));
        if (reloaded) {
            current.tls().ifPresent(running -> running.log(name));
        }
        trust.refresh(trustVersion, () -> {
            // A successful reload of TLS includes the trust store.
            if (tls.isOutdated()) {
                current = current.reloadTrust(name, broker, serving);
            }
        });
        return reloaded;
    }

    private List<Object> tlsVersion(BrokerSettings broker) {
        return List.of(trustVersion(broker), TlsFiles.keysVersion(broker.forListener(name)));
    }

    private List<Object> trustVersion(BrokerSettings broker) {
        return List.of(broker.securityValues(), TlsFiles.trustVersion(broker.forListener(name)));
    }
}
