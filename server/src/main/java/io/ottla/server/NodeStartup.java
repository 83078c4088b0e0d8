package io.ottla.server;

import akka.actor.typed.ActorSystem;
import akka.remote.artery.tcp.SSLEngineProvider;
import io.ottla.actors.config.NodeThreads;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.courier.Silence;
import io.ottla.actors.earlier.FolderLevel;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.journal.QuorumFolder;
import io.ottla.actors.membership.Membership;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.node.BrokerNode;
import io.ottla.actors.node.NodeIdentity;
import io.ottla.actors.node.vitals.VitalActor;
import io.ottla.actors.node.vitals.Vitals;
import io.ottla.actors.reply.Stages;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.protocol.Broker;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.KafkaPort;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.outbound.TcpOutbound;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.outbound.connection.IncarnationKey;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.NodeCertificate;
import io.ottla.server.certificates.OwnCertificate;
import io.ottla.server.folders.DataFolders;
import io.ottla.server.folders.FoundFolders;
import io.ottla.server.folders.OpenDisks;
import io.ottla.server.folders.RecoveredUser;
import io.ottla.server.health.BrokerHealth;
import io.ottla.server.health.BrokerlessHealth;
import io.ottla.server.http.HttpFronts;
import io.ottla.server.http.WaitingFront;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.server.lifecycle.NodeResources;
import io.ottla.server.listeners.AdvertisedAddresses;
import io.ottla.server.listeners.InternalClients;
import io.ottla.server.listeners.InternalListener;
import io.ottla.server.listeners.KafkaPorts;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.options.Roles;
import io.ottla.server.parts.NodeTiers;
import io.ottla.server.security.ClosedPort;
import io.ottla.server.security.Exposure;
import io.ottla.server.security.HttpAccess;
import io.ottla.server.security.JoinCheck;
import io.ottla.server.security.KeyPassword;
import io.ottla.web.health.HealthCheck;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** One attempt to start a node. It opens the parts in dependency order, and closes them all if it fails in any way. */
final class NodeStartup {
    private static final long START_TIMEOUT_SECONDS = 120;
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final NodeOptions options;
    private final NodeSettings settings;
    private final NodeResources resources = new NodeResources();
    private final NodeTiers tiers = new NodeTiers();
    private final RequestMetrics metrics = new RequestMetrics();

    /** Set by a stop when no other broker stays of whom leave could be taken. */
    private final AtomicBoolean last = new AtomicBoolean();

    /** Set once the broker has closed its logs; until then the actors must end before the disks close. */
    private final AtomicBoolean brokerHasStopped = new AtomicBoolean();

    private @Nullable ActorSystem<Void> actors;

    private NodeStartup(NodeOptions options, NodeSettings settings) {
        this.options = options;
        this.settings = settings;
    }

    /** What a node has before its broker starts. */
    private record Admitted(
            Optional<OwnCertificate> own,
            Optional<RecoveredUser> recovered,
            Optional<ClusterTls> tls,
            PortSecurity security,
            KafkaPort port,
            ActorSystem<Void> system,
            Vitals vitals,
            Membership membership,
            DataFolders folders,
            OpenDisks disks) {}

    /**
     * Starts a node; it serves when this returns.
     *
     * @throws Awaits.EndedFirst if its actor system ended meanwhile
     */
    static NodeRun attempt(NodeOptions options, NodeSettings settings) {
        NodeStartup startup = new NodeStartup(options, settings);
        try {
            return Awaits.unchecked(() -> startup.serve(startup.admit()));
        } catch (RuntimeException | Error failure) {
            // While it ends, Akka refuses new actors and timers with the first, and callbacks with the second.
            Throwable cause = Stages.unwrap(failure);
            boolean endedFirst = (cause instanceof IllegalStateException || cause instanceof RejectedExecutionException)
                    && startup.actorsEnd();
            try {
                Awaits.uninterruptibly(startup.resources::close);
            } catch (RuntimeException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            if (endedFirst) {
                throw new Awaits.EndedFirst();
            }
            throw failure;
        }
    }

    private boolean actorsEnd() {
        return actors != null && ActorSystems.isEnding(actors);
    }

    /** Binds the ports, finds the node's cluster and opens its folders. */
    private Admitted admit() {
        HttpFronts.requireFree(options.http());
        settings.conventionalHttp(options).forEach(HttpFronts::requireFree);
        FoundFolders found = FoundFolders.look(options.dataDir(), settings);
        QuorumFolder.requireKnownVersion(found.journal());
        Optional<RecoveredUser> recovered = RecoveredUser.find(found.journal());
        Optional<OwnCertificate> own = OwnCertificate.issue(options, settings.broker());
        Optional<ClusterTls> tls = NodeCertificate.load(settings.broker());
        Optional<? extends SSLEngineProvider> clusterPort =
                new Exposure(options, settings.broker()).closesClusterPort() ? Optional.of(new ClosedPort()) : tls;
        PortSecurity security = resources.add(PortSecurity.load(settings.broker()));
        // The actor system and the folders are the two slow parts, and need nothing of each other.
        CompletableFuture<ActorSystem<Void>> starting = ActorSystems.start(
                options,
                NodeThreads.of(settings.broker()),
                found,
                clusterPort,
                metrics,
                checksCallers(),
                isBrokerless());
        resources.add(() -> ActorSystems.stop(starting, last.get()));
        KafkaPort port = resources.add(
                KafkaPorts.bind(settings.broker(), InternalListener.of(options, settings.broker()), metrics));
        // Folders without a journal may be of Apache Kafka: they are not touched until a cluster has admitted them.
        // Nor are those that an older version may still need.
        Optional<OpenDisks> early =
                found.journalIsLost() || found.mayNeedMigration() ? Optional.empty() : Optional.of(open(found));
        ActorSystem<Void> system = starting.join();
        actors = system;
        own.ifPresent(certificate -> certificate.follow(system));
        tls.ifPresent(certificates -> certificates.follow(system));
        Vitals vitals = Vitals.start(system);
        long silenceMs = settings.broker().getLong(LivenessTiming.SETTING);
        Silence.of(system).follow(() -> silenceMs);
        Membership membership = Membership.start(system, found.membership(options, settings, system));
        vitals.over(VitalActor.MEMBERSHIP);
        DataFolders folders = found.format(
                WaitingFront.during(
                        new JoinCheck(system, options).during(membership.admitted()),
                        system,
                        options.http(),
                        settings,
                        security),
                membership.address());
        return new Admitted(
                own,
                recovered,
                tls,
                security,
                port,
                system,
                vitals,
                membership,
                folders,
                early.orElseGet(() -> open(found)));
    }

    /** An open node has nothing to guard with an {@link IncarnationKey}, and starts sooner without one. */
    private boolean checksCallers() {
        return InternalListener.of(options, settings.broker()).isPresent()
                || HttpAccess.authenticates(settings.broker());
    }

    private boolean isBrokerless() {
        return Roles.withoutBroker(settings.broker()).isPresent();
    }

    private OpenDisks open(FoundFolders found) {
        return resources.add(OpenDisks.open(found, settings.broker()));
    }

    /** Starts the broker and the parts, and opens the ports to clients. */
    private NodeRun serve(Admitted node) {
        ActorSystem<Void> system = node.system();
        PortSecurity security = node.security();
        AdvertisedAddresses advertised = AdvertisedAddresses.of(
                settings.broker(), options.join().advertise(), node.port().addresses());
        Optional<HostAndPort> internal =
                InternalListener.address(options, settings.broker(), node.port().addresses());
        BrokerNode<NodeCoordinators> broker =
                startBroker(node, identity(node, advertised.first(), advertised.endpoints(internal)));
        internal.ifPresent(address ->
                InternalListener.secure(security, node.tls(), Broker.of(broker).metadata()));
        InternalClients clients =
                new InternalClients(Broker.of(broker), advertised, internal, IncarnationKey.of(system));
        CompletionStage<Boolean> serving = new JoinCheck(system, options)
                .during(node.membership().entered())
                .thenCompose(entered -> broker.serving().thenApply(done -> true));
        boolean secured = clients.needsTickets() || security.guardsClients();
        if (secured) {
            WaitingFront.during(serving, system, options.http(), settings, security);
            node.own()
                    .filter(own -> options.firstUser().isEmpty())
                    .ifPresent(own -> KeyPassword.start(system, own, Broker.of(broker)));
            // The HTTP port must not open with users or authorities that dynamic settings have removed.
            security.start(Broker.of(broker));
        }
        BrokerHealth health = new BrokerHealth(Broker.of(broker), isBrokerless() ? "node" : "broker");
        List<HealthCheck> checks = new ArrayList<>(List.of(health));
        if (isBrokerless()) {
            checks.add(new BrokerlessHealth(Broker.of(broker), clients, Warnings.of(system)));
        }
        node.own().ifPresent(checks::add);
        NodeResources http = resources.add(new NodeResources());
        NodeHttp.Started started = new NodeHttp(options, settings, advertised, clients, tiers)
                .start(system, broker, security, health, checks, node.port().sockets(), metrics, http);
        Awaits.doneUnlessEnded(serving, system.getWhenTerminated());
        FolderLevel.mark(node.folders().journal());
        if (!isBrokerless()) {
            tiers.requireKeys();
        }
        if (!secured) {
            security.start(Broker.of(broker));
        }
        node.recovered().ifPresent(user -> user.store(Broker.of(broker).controller()));
        KafkaPorts.serve(node.port(), broker, security, metrics, started.contracts());
        if (!isBrokerless()) {
            tiers.start();
        }
        int httpPort = Awaits.done(started.front(), START_TIMEOUT_SECONDS).port();
        started.warnings().check();
        health.serving();
        NodeBeans.start(system, broker, node.port().sockets(), metrics, tiers, settings.broker())
                .ifPresent(http::add);
        resources.add(health::drain);
        return new NodeRun(
                bound(node, httpPort),
                settings.broker(),
                ActorSystems.whenTerminated(system, Duration.ofMinutes(2)),
                started.logins(),
                health,
                resources,
                crash(node, http));
    }

    private BrokerNode<NodeCoordinators> startBroker(Admitted node, NodeIdentity identity) {
        resources.add(tiers);
        resources.add(() -> {
            // Replicas may be following already, and must not write while the disks close.
            if (!brokerHasStopped.get()) {
                ActorSystems.end(node.system());
            }
        });
        BrokerNode<NodeCoordinators> broker = BrokerNode.start(
                node.system(),
                node.vitals(),
                identity,
                settings.broker(),
                node.disks().disks(),
                node.membership(),
                context -> TcpOutbound.create(context, node.port().sockets(), tiers::relay),
                context -> TcpOutbound.coordinators(context, node.port().sockets()),
                context -> tiers.create(context, options.dataDir()),
                Clock.systemUTC());
        resources.add(() -> stop(broker, node));
        return broker;
    }

    private void stop(BrokerNode<NodeCoordinators> broker, Admitted node) {
        CompletableFuture<?> serving = broker.serving().toCompletableFuture();
        if (serving.isDone() && !serving.isCompletedExceptionally()) {
            node.disks().closedCleanlyAt(Awaits.done(broker.stop(), STOP_TIMEOUT_SECONDS));
            last.set(broker.isLast());
        } else {
            // A node that never served has nothing to hand over.
            ActorSystems.end(node.system());
            node.disks().closedBeforeServing();
        }
        brokerHasStopped.set(true);
    }

    /** What a crash closes: the sockets first, then the actor system, then the disks. */
    private NodeResources crash(Admitted node, NodeResources http) {
        NodeResources crash = new NodeResources();
        crash.add(node.security());
        crash.add(node.disks());
        crash.add(tiers);
        crash.add(() -> ActorSystems.end(node.system()));
        crash.add(http);
        crash.add(node.port());
        return crash;
    }

    /** The options with the ports that the node got. */
    private NodeOptions bound(Admitted node, int httpPort) {
        return options.withPorts(
                        node.port().addresses().get(0).getPort(),
                        httpPort,
                        node.membership().address().port())
                .withSettings(KafkaPorts.withBoundPorts(options.settings(), settings.broker(), node.port()));
    }

    private NodeIdentity identity(Admitted node, HostAndPort advertised, Optional<Endpoints> endpoints) {
        return new NodeIdentity(
                node.folders().nodeId(),
                node.folders().clusterId(),
                IncarnationKey.of(node.system())
                        .map(IncarnationKey::incarnation)
                        .orElseGet(UUID::randomUUID),
                advertised.host(),
                advertised.port(),
                settings.broker().findString("broker.rack"),
                node.folders().journalId(),
                node.folders().logDirIds(),
                node.disks().cleanShutdownEpoch(),
                endpoints,
                // A cluster that has lost its administrator may refuse a node that names it as the first user.
                options.firstUser().filter(user -> node.recovered().isEmpty()),
                Roles.withoutBroker(settings.broker()));
    }
}
