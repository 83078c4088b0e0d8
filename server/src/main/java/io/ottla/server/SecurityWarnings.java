package io.ottla.server;

import io.ottla.actors.Broker;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.outbound.ClusterTls;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns when this node's security does not fit the cluster's, or will soon stop working. Thread-safe. */
final class SecurityWarnings implements HealthCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SecurityWarnings.class);
    private static final Duration EXPIRY_NOTICE = Duration.ofDays(30);

    private final Broker broker;
    private final PortSecurity listeners;
    private final Setup setup;
    private final AtomicReference<List<String>> logged = new AtomicReference<>(List.of());

    /** What a node was started with. */
    record Setup(boolean enforcesAcls, boolean needsTickets, Optional<Instant> certificateExpiry) {
        List<String> problems(MetadataImage image, Instant now) {
            List<String> problems = new ArrayList<>();
            if (!enforcesAcls && !image.security().acls().byPattern().isEmpty()) {
                problems.add("the cluster has ACLs, but this node does not enforce them: set authorizer.class.name");
            }
            for (BrokerImage peer : image.brokers().values()) {
                if (needsTickets
                        && !peer.fenced()
                        && peer.endpoints().flatMap(Endpoints::internal).isEmpty()) {
                    problems.add("this node's HTTP services cannot reach node " + peer.id()
                            + ": restart that node with " + InternalListener.PORT + " set");
                }
            }
            certificateExpiry
                    .filter(expiry -> expiry.isBefore(now.plus(EXPIRY_NOTICE)))
                    .ifPresent(expiry -> problems.add("the node certificate is valid only until " + expiry
                            + ": renew it with 'ottla cluster certificates --renew' and restart"));
            return problems;
        }
    }

    SecurityWarnings(Broker broker, PortSecurity listeners, InternalClients clients, Optional<ClusterTls> tls) {
        this.broker = broker;
        this.listeners = listeners;
        this.setup =
                new Setup(broker.authorizer().acls().isPresent(), clients.needsTickets(), tls.map(ClusterTls::expiry));
    }

    @Override
    public String name() {
        return "security-settings";
    }

    @Override
    public boolean listedWhenReady() {
        return false;
    }

    /** Logs each new problem. The result gives no details, because it needs no login. */
    @Override
    public Health check() {
        List<String> problems =
                setup.problems(broker.metadata().image(), broker.clock().instant());
        List<String> known = Objects.requireNonNull(logged.getAndSet(problems));
        problems.stream().filter(problem -> !known.contains(problem)).forEach(LOG::warn);
        return problems.isEmpty() && !listeners.isOutdated()
                ? Health.ready()
                : new Health.Warning("a security setting or certificate needs attention: see the log");
    }
}
