package io.ottla.server;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.BalanceBoard;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.node.BrokerNode;
import io.ottla.actors.remote.NodeActors;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.Part;
import io.ottla.parts.Trouble;
import io.ottla.protocol.Broker;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.outbound.connection.Sockets;
import io.ottla.protocol.quota.Quotas;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.check.CheckPart;
import io.ottla.server.contract.NodeContracts;
import io.ottla.server.health.BrokerHealth;
import io.ottla.server.health.LoginsCheck;
import io.ottla.server.health.OwnNameCheck;
import io.ottla.server.health.StopCheck;
import io.ottla.server.health.WarningsCheck;
import io.ottla.server.http.HttpFronts;
import io.ottla.server.lifecycle.NodeResources;
import io.ottla.server.listeners.AdvertisedAddresses;
import io.ottla.server.listeners.InternalClients;
import io.ottla.server.listeners.InternalListener;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.options.Roles;
import io.ottla.server.parts.NodeParts;
import io.ottla.server.parts.NodeTiers;
import io.ottla.server.schedule.SchedulePart;
import io.ottla.server.security.CertificatesInUse;
import io.ottla.server.security.Exposure;
import io.ottla.server.security.HttpAccess;
import io.ottla.server.security.HttpLogins;
import io.ottla.server.security.LinkCertificates;
import io.ottla.server.security.SecretSteps;
import io.ottla.server.security.SecurityWarnings;
import io.ottla.server.stats.BalanceMetrics;
import io.ottla.server.stats.HeapGauges;
import io.ottla.server.stats.LimitCounters;
import io.ottla.server.stats.NodeFacts;
import io.ottla.server.stats.NodeStats;
import io.ottla.tiernode.TierPart;
import io.ottla.web.HttpFront;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.Right;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import io.ottla.web.metrics.ClientFamilies;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts the node's parts and serves them, with health and metrics, on the HTTP port. */
final class NodeHttp {
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final NodeOptions options;
    private final NodeSettings settings;
    private final AdvertisedAddresses advertised;
    private final InternalClients clients;
    private final NodeTiers tiers;

    /**
     * Of a node.
     *
     * @param advertised where clients reach its Kafka port
     */
    NodeHttp(
            NodeOptions options,
            NodeSettings settings,
            AdvertisedAddresses advertised,
            InternalClients clients,
            NodeTiers tiers) {
        this.tiers = tiers;
        this.clients = clients;
        this.options = options;
        this.settings = settings;
        this.advertised = advertised;
    }

    /**
     * The started port.
     *
     * @param front where the node's own HTTP port listens, when all of them do
     */
    record Started(
            CompletionStage<HostAndPort> front,
            SecurityWarnings warnings,
            List<HealthCheck> logins,
            NodeContracts contracts) {}

    /**
     * Starts it on every address it has.
     *
     * @param resources gets what is to be closed before the broker stops
     */
    Started start(
            ActorSystem<?> system,
            BrokerNode<NodeCoordinators> broker,
            PortSecurity security,
            BrokerHealth health,
            List<HealthCheck> nodeChecks,
            Sockets sockets,
            RequestMetrics metrics,
            NodeResources resources) {
        CompletableFuture<String> url = new CompletableFuture<>();
        ClusterPeers peers = ClusterPeers.start(system, Broker.of(broker), url);
        HttpLogins logins =
                new HttpLogins(settings.broker().getInt("connection.failed.authentication.delay.ms"), metrics);
        HttpAccess access = HttpAccess.of(system, settings, advertised, peers, Broker.of(broker), security, logins);
        NodeStats stats = new NodeStats(system, broker, sockets, metrics, tiers::admin);
        NodeParts parts = new NodeParts(
                system,
                Broker.of(broker),
                new NodeFacts(system, Broker.of(broker), stats, broker::lostLeaders, metrics.clients()),
                peers,
                access.tls(),
                security,
                resources,
                options.dataDir(),
                meters(Quotas.of(Broker.of(broker), metrics.quotas()), metrics.clients()),
                health::isStarting);
        List<HealthCheck> checks = new ArrayList<>(nodeChecks);
        checks.add(resources.add(
                OwnNameCheck.start(clients.bootstrap().nodeAddress().host())));
        List<RouteSource> routes = new ArrayList<>();
        List<Part> selected = new ArrayList<>(Roles.select(settings.broker()));
        selected.add(new TierPart(Broker.of(broker), tiers::admin));
        selected.add(new CheckPart(Broker.of(broker)));
        for (Part part : selected) {
            Part.Running running = parts.start(part, clients, advertised);
            checks.add(running.health());
            routes.add(Right.guard(running.routes()));
        }
        SchedulePart scheduler = new SchedulePart(Broker.of(broker));
        Part.Running scheduling = scheduler.start(parts.ownContext(scheduler.name(), clients, advertised));
        resources.add(scheduling.stop());
        routes.add(Right.guard(scheduling.routes()));
        NodeContracts contracts = parts.shared(
                NodeContracts.class,
                () -> new NodeContracts(parts.ownContext("contracts", clients, advertised), Broker.of(broker)));
        SecretSteps secret = new SecretSteps(Broker.of(broker));
        secret.start(system, peers::signAgain);
        LinkCertificates links = LinkCertificates.start(system, Broker.of(broker));
        CertificatesInUse certificates =
                CertificatesInUse.of(settings.broker(), security, ClusterTls.of(system), access.tls(), links);
        parts.export(certificates);
        SecurityWarnings warnings = new SecurityWarnings(Broker.of(broker), clients, certificates, links, secret);
        checks.add(warnings);
        parts.export(new Exposure(options, settings.broker()).metric());
        List<HealthCheck> loginChecks = Stream.concat(
                        access.gate().health().stream(), Stream.of(new LoginsCheck(security)))
                .toList();
        checks.addAll(loginChecks);
        boolean guarded =
                HttpAccess.authenticates(settings.broker()) || InternalListener.checksRights(settings.broker());
        checks.add(new WarningsCheck(Warnings.of(system), guarded));
        NodeTroubles troubles = parts.shared(NodeTroubles.class, NodeTroubles::new);
        troubles.add("certificates", warnings::troubles);
        troubles.add("parts", () -> unready(checks));
        StopCheck stoppable = new StopCheck(broker, Warnings.of(system), guarded);
        HttpFronts fronts = new HttpFronts(
                system,
                HttpFronts.sources(system, stats, checks, stoppable, routes, parts::metrics),
                access.front(),
                metrics.clients());
        parts.export(fronts.metric());
        parts.export(new ClientFamilies(metrics.clients()));
        parts.export(new BalanceMetrics(BalanceBoard.of(system)));
        parts.export(new LimitCounters(metrics, logins, fronts.memory()));
        parts.export(new HeapGauges(HeapAccount.OF_PROCESS));
        resources.add(() -> {
            // With the actor system the fronts have ended too.
            if (!system.getWhenTerminated().toCompletableFuture().isDone()) {
                fronts.stop().toCompletableFuture().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        });
        CompletionStage<HostAndPort> front = fronts.start(options.http()).thenApply(this::listening);
        front.thenAccept(bound -> url.complete(peerUrl(
                settings.broker(),
                bound,
                NodeActors.own(system).host(),
                advertised.interBroker().host())));
        CompletableFuture<?>[] others = settings.conventionalHttp(options)
                .map(fronts::start)
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture[]::new);
        return new Started(
                front.thenCombine(CompletableFuture.allOf(others), (bound, ignored) -> bound),
                warnings,
                loginChecks,
                contracts);
    }

    /**
     * Where the other nodes reach this port. Nodes may share their advertised host, as behind a load balancer, so the host of
     * the cluster port is the better default. With TLS it must be the name in the certificate.
     */
    static String peerUrl(BrokerSettings settings, HostAndPort bound, String clusterHost, String advertisedHost) {
        String host = HttpAccess.speaksTls(settings) ? advertisedHost : clusterHost;
        return settings.findString("ottla.http.advertised.url")
                .map(url -> url.replaceFirst("/$", ""))
                .orElseGet(() -> HttpAccess.scheme(settings)
                        + (bound.isWildcard() ? new HostAndPort(host, bound.port()) : bound));
    }

    private static ByteMeters meters(Quotas quotas, ClientLoads clients) {
        return (direction, principal, clientId, bytes) -> {
            long delayMs = quotas.charge(direction, principal, clientId, bytes);
            if (delayMs > 0) {
                clients.throttledOverHttp(principal, delayMs);
            }
            return delayMs;
        };
    }

    private static List<Trouble> unready(List<HealthCheck> checks) {
        List<Trouble> troubles = new ArrayList<>();
        for (HealthCheck check : checks) {
            if (check.check() instanceof Health.NotReady unready) {
                troubles.add(new Trouble(Trouble.NOT_READY, check.name(), unready.reason()));
            }
        }
        return troubles;
    }

    private HostAndPort listening(HttpFront front) {
        return options.http().withPort(front.address().getPort());
    }
}
