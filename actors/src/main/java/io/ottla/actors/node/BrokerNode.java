package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import io.ottla.actors.NodeServices;
import io.ottla.actors.access.Authorizers;
import io.ottla.actors.checking.LogChecker;
import io.ottla.actors.checking.LogChecks;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.MirrorReporter;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.controller.state.MetadataRoom;
import io.ottla.actors.courier.Courier;
import io.ottla.actors.courier.Silence;
import io.ottla.actors.health.HeapWatch;
import io.ottla.actors.health.PeerWarnings;
import io.ottla.actors.health.RackWarnings;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.journal.VoterRules;
import io.ottla.actors.journal.state.QuorumDescription;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.membership.Membership;
import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.node.extension.Coordination;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.node.extension.OutboundFactory;
import io.ottla.actors.node.extension.OutboundStreams;
import io.ottla.actors.node.vitals.LeaderDoubts;
import io.ottla.actors.node.vitals.StallDetector;
import io.ottla.actors.node.vitals.VitalActor;
import io.ottla.actors.node.vitals.Vitals;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.Replication;
import io.ottla.actors.partition.Tiering;
import io.ottla.actors.producer.ProducerIdBlocks;
import io.ottla.actors.remote.DroppedMessages;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.Tally;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The broker of one node. It joins the cluster, connects to the controller and hosts the replicas assigned to it.
 *
 * @param <C> its coordinators
 */
public final class BrokerNode<C extends Coordination> {
    private final NodeServices services;
    private final C coordinators;
    private final ActorRef<NodeActor.Command> actor;
    private final LogKeepers keepers;
    private final CompletionStage<@Nullable Void> serving;
    private final StallDetector stallDetector;
    private final ControllerContact contact;
    private final Vitals vitals;
    private final ActorSystem<?> system;

    private BrokerNode(
            NodeServices services,
            C coordinators,
            ActorRef<NodeActor.Command> actor,
            LogKeepers keepers,
            CompletionStage<@Nullable Void> serving,
            StallDetector stallDetector,
            ControllerContact contact,
            Vitals vitals,
            ActorSystem<?> system) {
        this.services = services;
        this.coordinators = coordinators;
        this.actor = actor;
        this.keepers = keepers;
        this.serving = serving;
        this.stallDetector = stallDetector;
        this.contact = contact;
        this.vitals = vitals;
        this.system = system;
    }

    /**
     * Starts the broker on this actor system and returns at once.
     *
     * @param vitals terminates the actor system when a vital actor stops
     * @param identity who the node is
     * @param started the settings it was started with
     * @param disks its open log directories; the caller closes them after {@link #stop}
     * @param membership the node's membership, which has admitted it
     * @param outbound makes its streams to other nodes
     * @param coordination makes its coordinators
     * @param tiers makes its access to tiered storage
     */
    public static <C extends Coordination> BrokerNode<C> start(
            ActorSystem<?> system,
            Vitals vitals,
            NodeIdentity identity,
            BrokerSettings started,
            Disks disks,
            Membership membership,
            OutboundFactory outbound,
            Function<CoordinationContext, C> coordination,
            Function<CoordinationContext, Tiering> tiers,
            Clock clock) {
        DroppedMessages.log(system);
        voterRules(started).warning().ifPresent(LoggerFactory.getLogger(BrokerNode.class)::warn);
        Cordon.of(started).findFault(started.logDirs()).ifPresent(LoggerFactory.getLogger(BrokerNode.class)::warn);
        CompletableFuture<@Nullable Void> serving = new CompletableFuture<>();
        LiveSettings settings = new LiveSettings(identity.nodeId(), started);
        JournalOfNode journal = new JournalOfNode(system.classicSystem(), identity);
        // Until the journal is open, the membership knows only the voters that began the cluster.
        QuorumJournal.get(system.classicSystem()).opened().whenComplete((opened, failure) -> membership.enter(journal));
        MetadataCache metadata = new MetadataCache();
        ActorRef<Controller.Command> controller = ControllerOfNode.start(
                system,
                vitals,
                identity.nodeId(),
                settings,
                membership,
                watchHeap(system, identity.nodeId(), metadata),
                new VersionRefusal(serving, system::terminate));

        ClusterClock clusterClock = new ClusterClock(clock, Uptime::ms);
        ControllerContact contact = new ControllerContact(
                identity.incarnation(),
                membership.gate(),
                QuorumJournal.get(system.classicSystem())::lacksMajority,
                clusterClock);
        KnownAddresses nodes =
                new KnownAddresses(metadata, serving, () -> Uptime.ms() - contact.heardAtMs() > settings.stallMs());
        Silence.of(system).follow(settings::silenceMs);
        serve(membership, identity, nodes, controller);
        PartitionRegistry partitions = new PartitionRegistry();

        QuorumJournal.get(system.classicSystem()).keepVotersBy(() -> voterRules(settings.get()));
        ControllerClient client = new ControllerClient(controller, system, metadata);
        OutboundContext context = new OutboundContext(
                system,
                identity.clusterId(),
                identity.nodeId(),
                metadata,
                settings,
                membership.peers()::connectionLost,
                partitions.moveRates(),
                Uptime::ms);
        CoordinationContext shared = new CoordinationContext(context, partitions, client, disks::replays, clusterClock);
        C coordinators = coordination.apply(shared);
        OutboundStreams streams = outbound.create(context);
        Replication replication = replication(system, identity, metadata, controller, streams, tiers.apply(shared));
        BrokerParts parts = new BrokerParts(
                metadata,
                partitions,
                settings,
                disks,
                replication,
                coordinators,
                coordinators::topicsDeleted,
                serving,
                clusterClock);
        vitals.whenOneHasEnded(contact::silence);
        Warnings.of(system).add(new RackWarnings(identity.nodeId(), metadata, settings));
        Warnings.of(system).add(new PeerWarnings(membership.links()::missed, metadata, clusterClock));
        ActorRef<NodeActor.Command> actor = node(system, identity, parts, controller, contact, membership.probe());
        LogChecks checks = new LogChecks();
        NodeServices services = new NodeServices(
                identity.nodeId(),
                identity.clusterId(),
                metadata,
                partitions,
                client,
                new ProducerIdBlocks(
                        identity.nodeId(), client, () -> metadata.image().nextProducerId()),
                Authorizers.of(started, metadata),
                settings,
                disks.reads(),
                new LogDirsOfNode(disks, actor, checks),
                () -> described(QuorumJournal.get(system.classicSystem()), metadata),
                clock);
        LogKeepers keepers = LogKeepers.start(
                system,
                new LogChecker.Node(
                        identity.nodeId(), partitions, metadata, settings, streams.others(), checks, clusterClock));
        StallDetector stallDetector =
                StallDetector.start(system, settings::silenceMs, stood -> actor.tell(new NodeActor.StoodStill(stood)));
        partitions.setDoubts(new LeaderDoubts(
                identity.nodeId(),
                metadata,
                contact::heardAtMs,
                contact::closedBrokers,
                stallDetector,
                settings::silenceMs,
                Uptime::ms)::mayBeReplaced);
        watch(vitals);
        return new BrokerNode<>(
                services, coordinators, actor, keepers, serving, stallDetector, contact, vitals, system);
    }

    /** Gives the membership the brokers' addresses, and a callback that reports a suspected broker to the controller. */
    private static void serve(
            Membership membership,
            NodeIdentity identity,
            KnownAddresses nodes,
            ActorRef<Controller.Command> controller) {
        membership.serve(
                nodes,
                (broker, incarnation) ->
                        controller.tell(new Controller.BrokerLooksGone(broker, incarnation, identity.nodeId())));
    }

    /** Connects the node's replicas to their leaders, their sources, the controller and tiered storage. */
    private static Replication replication(
            ActorSystem<?> system,
            NodeIdentity identity,
            MetadataCache metadata,
            ActorRef<Controller.Command> controller,
            OutboundStreams streams,
            Tiering tiering) {
        ActorRef<IsrProposer.Command> proposer = system.systemActorOf(
                IsrProposer.create(identity.nodeId(), metadata, controller),
                VitalActor.ISR_PROPOSER.path(),
                Props.empty());
        return new Replication(
                streams.leaders(),
                (partition, change) -> proposer.tell(new IsrProposer.Propose(partition, change)),
                new KnownBrokers(metadata),
                streams.sources(),
                new MirrorReporter(system, controller)::report,
                tiering);
    }

    /** The node ends when one of these actors does. */
    private static void watch(Vitals vitals) {
        vitals.over(
                VitalActor.COURIER,
                VitalActor.VOTER,
                VitalActor.JOURNAL_WRITER,
                VitalActor.BROKER,
                VitalActor.HEARTBEATS,
                VitalActor.METADATA,
                VitalActor.SELF_CHECK,
                VitalActor.ISR_PROPOSER,
                VitalActor.GROUPS,
                VitalActor.TRANSACTIONS,
                VitalActor.SHARE_STATES,
                VitalActor.LOG_CHECKER,
                VitalActor.LOG_CLEANER);
    }

    /** Starts the node's actor and the actors that receive the controller's messages. Only then does the node register. */
    private static ActorRef<NodeActor.Command> node(
            ActorSystem<?> system,
            NodeIdentity identity,
            BrokerParts parts,
            ActorRef<Controller.Command> controller,
            ControllerContact contact,
            PeerProbe probe) {
        ActorRef<NodeActor.Command> node = system.systemActorOf(
                NodeActor.create(identity, parts, controller, contact), VitalActor.BROKER.path(), Props.empty());
        system.systemActorOf(
                MetadataReceiver.create(
                        identity,
                        contact,
                        controller,
                        update -> node.tell(new NodeActor.MetadataArrived(update)),
                        new VersionRefusal(parts.serving(), system::terminate)),
                BrokerLink.METADATA,
                Props.empty());
        system.systemActorOf(
                HeartbeatResponder.create(
                        identity, contact, parts.metadata(), probe, Courier.get(system)::send, node::tell),
                BrokerLink.NODE,
                Props.empty());
        system.systemActorOf(
                new SelfCheck(identity.nodeId(), parts, contact, probe).behavior(),
                VitalActor.SELF_CHECK.path(),
                Props.empty());
        node.tell(new NodeActor.AskAgain());
        return node;
    }

    /** Describes the metadata quorum by asking every node. Nodes that are not voters count as observers. */
    private static CompletionStage<QuorumDescription> described(QuorumJournal journal, MetadataCache metadata) {
        journal.peers(metadata.image().nodes().values().stream()
                .map(BrokerImage::control)
                .filter(address -> !address.equals(NodeAddress.UNKNOWN))
                .toList());
        return journal.describe(metadata.image().nodes().values().stream()
                .filter(broker -> !broker.fenced())
                .map(BrokerImage::id)
                .collect(Collectors.toSet()));
    }

    /** The services that the node's request handlers use. */
    public NodeServices services() {
        return services;
    }

    /** The coordinators that the node hosts. */
    public C coordinators() {
        return coordinators;
    }

    /** Completes when the controller lets the node serve: its logs are open. */
    public CompletionStage<@Nullable Void> serving() {
        return serving;
    }

    /** The detector that holds requests back after a pause of the process, until the controller has been asked. */
    public StallDetector stallDetector() {
        return stallDetector;
    }

    /** The ids of the nodes that vote on the metadata journal, as far as this node knows. */
    public List<Integer> voters() {
        return QuorumJournal.get(system.classicSystem()).knownVoters().stream()
                .flatMap(known -> known.voters().stream())
                .map(VoterAt::nodeId)
                .toList();
    }

    /** The voters that store no journal entries, as the controller last reported. */
    public List<Integer> stuckVoters() {
        return contact.stuckVoters();
    }

    /** The brokers that go on leading although this node cannot reach them. */
    public List<Integer> lostLeaders() {
        return contact.lostLeaders();
    }

    /** Whether every other broker is fenced or in controlled shutdown, as far as this node knows. */
    public boolean isLast() {
        return ControlledShutdown.isLast(services.metadata().image(), services.nodeId());
    }

    /**
     * Closes every replica, and completes with the broker epoch to record for a clean shutdown. Fails if a required actor or the actor
     * system stops before all replicas are closed.
     */
    public CompletionStage<Long> stop() {
        CompletableFuture<Long> done = new CompletableFuture<>();
        vitals.leave(ended -> {
            boolean tooEarly = ended == VitalActor.BROKER || keepers.owesAnswer(ended);
            if (tooEarly) {
                done.completeExceptionally(endedFirst(ended.path() + " has failed"));
            }
        });
        system.getWhenTerminated()
                .thenRunAsync(
                        () -> done.completeExceptionally(endedFirst("its actor system has ended")), Runnable::run);
        actor.tell(new NodeActor.ShutDown(keepers.stop(), done::complete));
        return done;
    }

    /** A lost voter is replaced after the same delay as lost replicas. */
    static VoterRules voterRules(BrokerSettings settings) {
        return new VoterRules(settings.getInt("ottla.metadata.voters"), settings.getLong("ottla.self.heal.after.ms"));
    }

    private static IllegalStateException endedFirst(String why) {
        return new IllegalStateException("the node has not closed all of its logs: " + why);
    }

    private static MetadataRoom watchHeap(ActorSystem<?> system, int nodeId, MetadataCache metadata) {
        Tally tally = HeapAccount.OF_PROCESS.tally();
        system.classicSystem().registerOnTermination(tally::close);
        MetadataRoom room = new MetadataRoom(tally, nodeId);
        HeapWatch.start(system, HeapAccount.OF_PROCESS, () -> room.count(metadata.image()));
        return room;
    }
}
