package io.ottla.server;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.journal.QuorumFolder;
import io.ottla.actors.membership.Membership;
import io.ottla.actors.node.BrokerNode;
import io.ottla.actors.node.NodeIdentity;
import io.ottla.actors.node.VitalActor;
import io.ottla.actors.node.Vitals;
import io.ottla.protocol.link.ClusterTls;
import io.ottla.protocol.link.TcpLinks;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.KafkaPort;
import io.ottla.protocol.net.PortSecurity;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One incarnation of a node: folders, actor system, broker and ports. {@link #start} starts them in dependency order.
 * {@link #close} leaves the cluster and flushes every log; {@link #abandon} is for a node that was removed from the
 * cluster.
 */
final class NodeRun implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeRun.class);
    private static final long START_TIMEOUT_SECONDS = 120;
    private static final long STOP_TIMEOUT_SECONDS = 60;
    private static final long LONGEST_PAUSE_MS = 10_000;

    private final NodeOptions options;
    private final BrokerSettings settings;
    private final NodeResources resources;
    private final Abandoned abandoned;

    private NodeRun(NodeOptions options, BrokerSettings settings, NodeResources resources, Abandoned abandoned) {
        this.settings = settings;
        this.options = options;
        this.resources = resources;
        this.abandoned = abandoned;
    }

    /** What is closed, in this order, when there is no time or nobody to take leave of. */
    private record Abandoned(KafkaPort port, NodeResources http, ActorSystem<Void> system, OpenDisks disks) {}

    /**
     * Starts; it serves when this returns. It waits for other nodes as long as it takes, and begins anew, as a new incarnation, when its
     * actor system ends meanwhile: those that it was joining are gone, or have gone on without it, or a part of it has failed.
     */
    static NodeRun start(NodeOptions options, NodeSettings settings) {
        for (int failures = 0; ; failures++) {
            try {
                Awaits.pause(Math.min(failures / 2 * 1_000L, LONGEST_PAUSE_MS));
                return startOnce(options, settings);
            } catch (Awaits.EndedFirst beforeItServed) {
                log.warn("the actor system terminated during startup; restarting the node as a new incarnation");
            }
        }
    }

    private static NodeRun startOnce(NodeOptions options, NodeSettings settings) {
        NodeResources resources = new NodeResources();
        try {
            return Awaits.unchecked(() -> start(options, settings, resources));
        } catch (RuntimeException failure) {
            // Whoever called the start off means the waiting, not what is to be closed now.
            boolean calledOff = Thread.interrupted();
            try {
                resources.close();
            } catch (RuntimeException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            if (calledOff) {
                Thread.currentThread().interrupt();
            }
            throw failure;
        }
    }

    private static NodeRun start(NodeOptions options, NodeSettings settings, NodeResources resources) {
        HttpFronts.requireFree(options.http());
        settings.conventionalHttp(options).forEach(HttpFronts::requireFree);
        FoundFolders found = FoundFolders.look(options.dataDir(), settings);
        QuorumFolder.requireKnownVersion(found.journal());
        Optional<ClusterTls> tls = NodeCertificate.load(settings.broker());
        PortSecurity security = PortSecurity.load(settings.broker());
        resources.add(security);
        // The actor system and the folders are the two slow parts, and need nothing of each other.
        CompletableFuture<ActorSystem<Void>> starting = ActorSystems.start(options, found, tls);
        AtomicBoolean last = new AtomicBoolean();
        resources.add(() -> ActorSystems.stop(starting, last.get()));
        RequestMetrics metrics = new RequestMetrics();
        KafkaPort port = KafkaPorts.bind(settings.broker(), InternalListener.of(options, settings.broker()), metrics);
        resources.add(port);
        // Folders without a journal may be of Apache Kafka: they are not touched until a cluster has admitted them.
        Optional<OpenDisks> early = found.journalIsLost()
                ? Optional.empty()
                : Optional.of(resources.add(OpenDisks.open(found, settings.broker())));
        ActorSystem<Void> system = starting.join();
        Vitals vitals = Vitals.start(system);
        Membership membership = Membership.start(system, found.membership(options, settings));
        vitals.over(VitalActor.MEMBERSHIP);
        DataFolders folders = found.format(
                WaitingFront.during(membership.admitted(), system, options.http(), settings, security),
                membership.address());
        OpenDisks opened = early.orElseGet(() -> resources.add(OpenDisks.open(found, settings.broker())));
        NodeOptions bound = options.withPorts(
                        port.addresses().get(0).getPort(),
                        options.http().port(),
                        membership.address().port())
                .withSettings(KafkaPorts.withBoundPorts(options.settings(), settings.broker(), port));
        AdvertisedAddresses advertised =
                AdvertisedAddresses.of(settings.broker(), options.join().advertise(), port.addresses());
        Optional<HostAndPort> internal = InternalListener.address(options, settings.broker(), port.addresses());
        BrokerNode broker = BrokerNode.start(
                system,
                vitals,
                identity(options, settings, folders, advertised, internal, opened),
                settings.broker(),
                opened.disks(),
                membership,
                TcpLinks::create,
                Clock.systemUTC());
        resources.add(() -> {
            // A node that never served has nothing to hand over.
            if (broker.serving().toCompletableFuture().isDone()) {
                opened.closedCleanlyAt(Awaits.done(broker.stop(), STOP_TIMEOUT_SECONDS));
                last.set(broker.isLast());
            } else {
                // Its replicas may be following already, and must not write while the disks close.
                ActorSystems.end(system);
                opened.closedBeforeServing();
            }
        });
        internal.ifPresent(address ->
                InternalListener.secure(security, tls, broker.broker().metadata()));
        InternalClients clients = new InternalClients(broker.broker(), advertised, internal);
        CompletionStage<Boolean> serving =
                membership.entered().thenCompose(entered -> broker.serving().thenApply(done -> true));
        if (clients.needsTickets()) {
            WaitingFront.during(serving, system, options.http(), settings, security);
            clients.requireRegistered();
            // The HTTP port must not open with users or authorities that dynamic settings have removed.
            security.start(broker.broker());
        }
        BrokerHealth health = new BrokerHealth(broker.broker());
        SecurityWarnings warnings = new SecurityWarnings(broker.broker(), security, clients, tls);
        NodeResources http = new NodeResources();
        resources.add(http);
        CompletionStage<HostAndPort> front = new NodeHttp(options, settings, advertised, clients)
                .start(system, broker, security, List.of(health, warnings), metrics, http);

        Awaits.doneUnlessEnded(serving, system.getWhenTerminated());
        if (!clients.needsTickets()) {
            security.start(broker.broker());
        }
        KafkaPorts.serve(port, broker, security, metrics);
        int httpPort = Awaits.done(front, START_TIMEOUT_SECONDS).port();
        warnings.check();
        health.serving();
        resources.add(health::drain);
        return new NodeRun(
                bound.withPorts(bound.kafka().port(), httpPort, bound.akka().port()),
                settings.broker(),
                resources,
                new Abandoned(port, http, system, opened));
    }

    private static NodeIdentity identity(
            NodeOptions options,
            NodeSettings settings,
            DataFolders folders,
            AdvertisedAddresses advertised,
            Optional<HostAndPort> internal,
            OpenDisks opened) {
        return new NodeIdentity(
                folders.nodeId(),
                folders.clusterId(),
                UUID.randomUUID(),
                advertised.first().host(),
                advertised.first().port(),
                settings.broker().findString("broker.rack"),
                folders.journalId(),
                folders.logDirIds(),
                opened.cleanShutdownEpoch(),
                advertised.endpoints(internal),
                options.firstUser());
    }

    /** Its options with the ports that it got. */
    NodeOptions options() {
        return options;
    }

    BrokerSettings settings() {
        return settings;
    }

    /** Completes when its actor system has ended, by {@link #close} or by itself. */
    CompletionStage<?> whenTerminated() {
        return abandoned.system().getWhenTerminated();
    }

    /**
     * Ends it as a crash would: sockets first, then the actor system, then the disks, once no thread works on them any more.
     *
     * @throws IllegalStateException if a thread does not leave a disk
     */
    void abandon() {
        abandoned.port().close();
        abandoned.http().close();
        ActorSystems.end(abandoned.system());
        abandoned.disks().close();
    }

    /** Stops serving, flushes and closes every log, leaves the cluster, and ends. */
    @Override
    public void close() {
        resources.close();
    }
}
