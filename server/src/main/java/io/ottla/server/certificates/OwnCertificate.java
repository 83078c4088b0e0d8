package io.ottla.server.certificates;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.keys.Reloader;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.options.SecureDefaults;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The certificate that a node issues itself from the {@link ClusterKey}, for its own names. Its ports reload it like any other. */
public final class OwnCertificate implements HealthCheck {
    private static final Duration LIFETIME = Duration.ofDays(365);
    private static final Duration RENEW_EVERY = Duration.ofDays(30);
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final String SUBJECT = "Ottla node";

    private final Path keyFile;
    private final Path folder;
    private final List<String> hosts;
    private final Clock clock;
    private final Reloader reloader;
    private volatile ClusterKey key;

    OwnCertificate(Path keyFile, Path folder, List<String> hosts, Clock clock) {
        this.keyFile = keyFile;
        this.folder = folder;
        this.hosts = hosts;
        this.clock = clock;
        this.reloader = new Reloader("This node", "cluster key", version());
        this.key = issue(ClusterKey.read(keyFile));
    }

    /**
     * Writes a new certificate, if the node has the cluster key.
     *
     * @throws StartFailure if the key or a name is unusable
     */
    public static Optional<OwnCertificate> issue(NodeOptions options, BrokerSettings settings) {
        try {
            Optional<OwnCertificate> own = settings.findString(SecureDefaults.KEY_FILE)
                    .map(file -> new OwnCertificate(
                            Path.of(file),
                            NodeCertificate.folder(settings).orElseThrow(),
                            hosts(options, settings),
                            Clock.systemUTC()));
            if (options.firstUser().isEmpty()
                    && own.filter(one -> one.key.password().isEmpty()).isPresent()) {
                throw StartFailure.usage("the cluster key " + own.get().keyFile
                        + " has no administrator's password: name the administrator with --first-user");
            }
            return own;
        } catch (IllegalArgumentException e) {
            throw StartFailure.usage(String.valueOf(e.getMessage()));
        }
    }

    private static List<String> hosts(NodeOptions options, BrokerSettings settings) {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
        options.join().advertise().ifPresent(hosts::add);
        for (HostAndPort address : List.of(options.kafka(), options.http(), options.akka())) {
            hosts.add(address.isWildcard() ? nameOfMachine(options) : address.host());
        }
        settings.advertisedListeners()
                .forEach(listener -> hosts.add(listener.isWildcard() ? nameOfMachine(options) : listener.host()));
        Optional.ofNullable(settings.given().get("ottla.http.advertised.url"))
                .map(url -> URI.create(url.strip()).getHost())
                .ifPresent(hosts::add);
        hosts.addAll(settings.getList("ottla.ssl.hosts"));
        return hosts.stream()
                .map(host -> host.replaceAll("[\\[\\]]", ""))
                .distinct()
                .toList();
    }

    private static String nameOfMachine(NodeOptions options) {
        return options.join().advertise().orElseGet(NodeSettings::hostName);
    }

    /** The key that is in use. */
    public ClusterKey key() {
        return key;
    }

    @Override
    public String name() {
        return "cluster-key";
    }

    @Override
    public boolean listedWhenReady() {
        return false;
    }

    @Override
    public Health check() {
        return reloader.isOutdated()
                ? new Health.Warning("the cluster key's file is not in use: see the log")
                : Health.ready();
    }

    /** Renews it for as long as the actor system runs. */
    public void follow(ActorSystem<?> system) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        LOOK_EVERY,
                        LOOK_EVERY,
                        this::refresh,
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    /** Issues it again if the key has changed, or another period has begun. A failure is logged and retried. Blocks. */
    synchronized void refresh() {
        reloader.refresh(version(), () -> {
            ClusterKey next = ClusterKey.read(keyFile);
            if (!key.authority().trusts(next.authority())) {
                throw new IllegalArgumentException(
                        keyFile + " has a CA that the nodes do not trust: put the former file"
                                + " back, and first append the new CA's certificate to it on all nodes");
            }
            key = issue(next);
        });
    }

    private List<Object> version() {
        return List.of(Reloader.versionOf(keyFile.toString()), clock.millis() / RENEW_EVERY.toMillis());
    }

    private ClusterKey issue(ClusterKey from) {
        from.authority().issue(folder, SUBJECT, hosts, LIFETIME, clock.instant());
        return from;
    }
}
