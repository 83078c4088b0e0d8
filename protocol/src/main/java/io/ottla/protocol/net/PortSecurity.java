package io.ottla.protocol.net;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.SettingsException;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.protocol.Broker;
import io.ottla.protocol.listener.ListenerSecurity;
import io.ottla.protocol.listener.ReloadingSecurity;
import io.ottla.protocol.sasl.BearerTokens;
import io.ottla.protocol.sasl.Credentials;
import io.ottla.protocol.sasl.IssuerTls;
import io.ottla.protocol.sasl.PasswordLogin;
import io.ottla.protocol.sasl.SaslOptions;
import io.ottla.protocol.tls.ServerTls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SslClientAuth;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS and SASL of a port's listeners. It has no threads before {@link #start}, and none at all if every listener is
 * plaintext. One thread sets it up; then any thread may read it.
 */
public final class PortSecurity implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PortSecurity.class);
    private static final long RELOAD_INTERVAL_MS = 500;
    private static final long FIRST_KEYS_TIMEOUT_MS = 3_000;

    private final BrokerSettings started;
    private final Map<String, ReloadingSecurity> configured = new LinkedHashMap<>();
    private final Map<String, SecuredListener> listeners = new ConcurrentHashMap<>();
    private final Map<String, ConnectionLimit> limits = new ConcurrentHashMap<>();
    private volatile @Nullable Broker broker;
    private volatile @Nullable ScheduledExecutorService reloads;

    private record ConnectionLimit(BrokerSettings source, int max) {}

    private PortSecurity(BrokerSettings started) {
        this.started = started;
    }

    /**
     * Reads the keys, certificates and SASL settings of all listeners. Creates nothing.
     *
     * @throws SettingsException with one line for each listener that cannot be served
     */
    public static PortSecurity load(BrokerSettings settings) {
        PortSecurity security = new PortSecurity(settings);
        List<String> problems = new ArrayList<>();
        for (var listener : ListenerSecurity.securedListeners(settings)) {
            try {
                ReloadingSecurity loaded = new ReloadingSecurity(
                        listener, settings, new Credentials(security::image, security::clusterSecret, settings));
                if (loaded.get().bearer().isPresent()) {
                    IssuerTls.ofListener(listener.name(), settings);
                }
                security.configured.put(listener.name(), loaded);
                security.listeners.put(listener.name(), new SecuredListener(loaded));
            } catch (IllegalArgumentException e) {
                problems.add("listener " + listener.name() + ": " + e.getMessage());
            }
        }
        if (!problems.isEmpty()) {
            throw new SettingsException(problems);
        }
        return security;
    }

    /** Secures a listener that the settings do not name, with SASL PLAIN. It is exempt from connection limits and rates. */
    public void addInternal(String name, Supplier<Optional<ServerTls>> tls, PasswordLogin login) {
        Optional<SaslOptions> sasl = Optional.of(SaslOptions.plain(login));
        listeners.put(
                name, new SecuredListener(() -> new ListenerSecurity(BrokerSettings.defaults(), tls.get(), sasl)));
    }

    /** Follows the broker's users, dynamic settings and certificate files from now on. Call it before the port serves. */
    public void start(Broker running) {
        broker = running;
        if (configured.isEmpty()) {
            return;
        }
        configured.values().forEach(listener -> listener.start(settings()));
        // Two threads, so that a token issuer that does not answer delays no certificate.
        ScheduledExecutorService threads =
                new ScheduledThreadPoolExecutor(2, new DefaultThreadFactory("kafka-security-reload", true));
        reloads = threads;
        try {
            CompletableFuture.runAsync(this::refreshIssuerKeys, threads)
                    .orTimeout(FIRST_KEYS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException slow) {
            LOG.warn("sasl.oauthbearer.jwks.endpoint.url does not answer; the node is not ready until it does");
        }
        for (Runnable task : List.<Runnable>of(this::reload, this::refreshIssuerKeys)) {
            threads.scheduleWithFixedDelay(task, RELOAD_INTERVAL_MS, RELOAD_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** The current security of a listener; empty for a plaintext one. */
    public Optional<ListenerSecurity> of(String listener) {
        return find(listener).map(SecuredListener::security);
    }

    /** The current TLS configuration of a listener. Ask again for each connection. */
    public Optional<ServerTls> tls(String listener) {
        return of(listener).flatMap(ListenerSecurity::tls);
    }

    /** The current password checks of the client listeners that have PLAIN. */
    public List<PasswordLogin> passwords() {
        return configured.values().stream()
                .flatMap(listener -> listener.get().sasl().flatMap(SaslOptions::passwords).stream())
                .toList();
    }

    /** The token verifier of the first listener that has OAUTHBEARER. */
    public Optional<BearerTokens> bearer() {
        return bearers().findFirst();
    }

    /** Whether a listener has TLS or SASL. Its users and authorities are known only after {@link #start}. */
    public boolean guardsClients() {
        return !configured.isEmpty();
    }

    /** Why a listener cannot authenticate its users, if one cannot. It names no secret, address or file. */
    public Optional<String> obstacle() {
        return configured.entrySet().stream()
                .flatMap(
                        listener -> obstacle(listener.getValue().get())
                                .map(reason -> "listener " + listener.getKey() + ": " + reason)
                                .stream())
                .findFirst();
    }

    private static Optional<String> obstacle(ListenerSecurity listener) {
        boolean trustsNobody = listener.tls()
                .filter(tls -> tls.clientAuth() == SslClientAuth.REQUIRED
                        && tls.authorities().isEmpty())
                .isPresent();
        return trustsNobody
                ? Optional.of("it requires client certificates, but its trust store is unusable; see the log")
                : listener.sasl().stream()
                        .flatMap(sasl -> sasl.enabled().values().stream())
                        .flatMap(enabled -> enabled.mechanism().unavailable().stream())
                        .findFirst();
    }

    /** Whether a listener could not apply a changed file or setting. */
    public boolean isOutdated() {
        return configured.values().stream().anyMatch(ReloadingSecurity::isOutdated);
    }

    @Override
    public void close() {
        ScheduledExecutorService threads = reloads;
        if (threads != null) {
            threads.shutdownNow();
        }
        listeners.values().forEach(SecuredListener::close);
    }

    /** Empty for a plaintext listener. */
    Optional<SecuredListener> find(String listener) {
        return Optional.ofNullable(listeners.get(listener));
    }

    boolean isInternal(String listener) {
        return listeners.containsKey(listener) && !configured.containsKey(listener);
    }

    /** The current {@code listener.name.NAME.max.connections}. */
    int maxConnections(String listener) {
        BrokerSettings now = settings();
        ConnectionLimit limit = limits.get(listener);
        if (limit == null || !limit.source().equals(now)) {
            limit = new ConnectionLimit(now, now.forListener(listener).getInt("max.connections"));
            limits.put(listener, limit);
        }
        return limit.max();
    }

    private BrokerSettings settings() {
        Broker running = broker;
        return running == null ? started : running.settings().get();
    }

    private SecurityImage image() {
        Broker running = broker;
        return running == null
                ? SecurityImage.EMPTY
                : running.metadata().image().security();
    }

    private Optional<byte[]> clusterSecret() {
        return Optional.ofNullable(broker)
                .flatMap(running -> NodeSecret.of(running.metadata().image()));
    }

    private Stream<BearerTokens> bearers() {
        return configured.values().stream().flatMap(listener -> listener.get().bearer().stream());
    }

    private void reload() {
        configured.values().forEach(listener -> listener.refresh(settings()));
    }

    private void refreshIssuerKeys() {
        configured.forEach((name, listener) -> listener.get()
                .bearer()
                .ifPresent(tokens ->
                        tokens.refresh(System.currentTimeMillis(), () -> IssuerTls.ofListener(name, settings()))));
    }
}
