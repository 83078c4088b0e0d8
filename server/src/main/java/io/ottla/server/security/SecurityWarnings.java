package io.ottla.server.security;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.parts.Trouble;
import io.ottla.protocol.Broker;
import io.ottla.server.listeners.InternalClients;
import io.ottla.server.listeners.InternalListener;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns when this node's security does not fit the cluster's, or will soon stop working. Thread-safe. */
public final class SecurityWarnings implements HealthCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SecurityWarnings.class);
    private static final String EXPIRY_NOTICE = "ottla.ssl.expiry.warning.days";

    private final Broker broker;
    private final CertificatesInUse certificates;
    private final LinkCertificates links;
    private final SecretSteps secret;
    private final Setup setup;
    private final InternalClients clients;
    private final AtomicReference<List<String>> logged = new AtomicReference<>(List.of());

    /** What a node was started with. */
    record Setup(boolean enforcesAcls, boolean needsTickets) {
        List<String> problems(MetadataImage image) {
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

            return problems;
        }
    }

    public SecurityWarnings(
            Broker broker,
            InternalClients clients,
            CertificatesInUse certificates,
            LinkCertificates links,
            SecretSteps secret) {
        this.broker = broker;
        this.certificates = certificates;
        this.links = links;
        this.secret = secret;
        this.clients = clients;
        this.setup = new Setup(broker.authorizer().acls().isPresent(), clients.needsTickets());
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
        List<String> problems = problems();
        List<String> known = Objects.requireNonNull(logged.getAndSet(problems));
        problems.stream().filter(problem -> !known.contains(problem)).forEach(LOG::warn);
        if (certificates.lockOut(
                broker.settings().get().listeners(), broker.clock().instant())) {
            return Health.notReady("the certificates of its listeners have expired");
        }
        return problems.isEmpty() && !certificates.isOutdated().getAsBoolean()
                ? Health.ready()
                : new Health.Warning("a security setting or certificate needs attention: see the log");
    }

    /** The details, for those who may describe the cluster. */
    public List<Trouble> troubles() {
        List<String> problems = problems();
        if (certificates.isOutdated().getAsBoolean()) {
            problems.add("a changed certificate or TLS setting could not be applied: see the node's log");
        }
        return problems.stream()
                .map(problem -> new Trouble(Trouble.SECURITY, "", problem))
                .toList();
    }

    private List<String> problems() {
        List<String> problems = new ArrayList<>(setup.problems(broker.metadata().image()));
        broker.metadata().image().brokers().values().stream()
                .filter(peer -> !clients.needsTickets() && !peer.fenced() && !clients.canReach(peer))
                .forEach(peer -> problems.add("this node's services use a plaintext listener, which node " + peer.id()
                        + " lacks: restart this node without it"));
        Duration notice = Duration.ofDays(broker.settings().get().getInt(EXPIRY_NOTICE));
        problems.addAll(certificates.expiring(broker.clock().instant(), notice));
        problems.addAll(links.problems());
        secret.problem().ifPresent(problems::add);
        return problems;
    }
}
