package io.ottla.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.cluster.typed.Leave;
import akka.remote.RemoteActorRefProvider;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.membership.MembershipProtocol.Command;
import io.ottla.actors.membership.state.Candidate;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;

/**
 * A full member, and a node that it knows of but that is no member of its cluster: it may be in a second membership of the same
 * cluster, of which neither side would ever hear by itself. The stranger is scripted.
 */
@Tag("nodes")
@Tag("part:cluster")
class StrangersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int STRANGERS_NUMBER = 7;

    @TempDir
    Path root;

    private final List<ActorSystem<Void>> systems = new ArrayList<>();
    private final BlockingQueue<Command> heard = new LinkedBlockingQueue<>();
    private final AtomicReference<Optional<KnownVoters>> voters = new AtomicReference<>(Optional.empty());

    @AfterEach
    void end() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> get(system.getWhenTerminated()));
    }

    @Test
    void aMemberLooksForNodesThatOughtToBeMembersAndTellsThemWhoIs() throws IOException {
        NodeAddress address = freeAddress();
        memberThatKnows(address);

        stranger(address);

        NodeStatus told = greeting();
        assertThat(told.standing()).isEqualTo(Standing.UP);
        assertThat(told.nodeId()).isEqualTo(1);
        assertThat(told.members()).hasSize(1);
        assertThat(told.members().get(0).address()).isNotEqualTo(address);
    }

    @Test
    void aMemberEndsWhenAStrangerItFoundTellsThatTheVotersWentOnWithoutIt() throws IOException {
        NodeAddress address = freeAddress();
        ActorSystem<Void> member = memberThatKnows(address);
        ActorSystem<Void> stranger = stranger(address);
        NodeStatus told = greeting();

        NodeStatus withoutIt = upWithoutAnybodyElse(address, told.clusterId());
        new Wire(stranger.classicSystem()).send(told.address(), new MembershipProtocol.Told(withoutIt));

        get(member.getWhenTerminated());
    }

    @Test
    void aNodeThatHasLeftNamesNoMembersWhileItEnds() throws IOException {
        NodeAddress address = freeAddress();
        ActorSystem<Void> leaver = system(0, root, "akka.coordinated-shutdown.terminate-actor-system = off");
        started(leaver, List.of(address));
        Wire other = new Wire(stranger(address).classicSystem());
        NodeStatus before = greeting();
        Cluster cluster = Cluster.get(leaver);

        cluster.manager().tell(Leave.create(cluster.selfMember().address()));
        Awaitility.await().atMost(PATIENCE).until(cluster::isTerminated);

        other.send(before.address(), new MembershipProtocol.Hello(outside(address, 2, before.clusterId())));
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> heard.stream()
                        .anyMatch(message -> message instanceof MembershipProtocol.Told told
                                && told.from().members().isEmpty()));
    }

    @Test
    void aNodeThatIsRemovedBeforeItIsUpEndsToBeginAnew() throws IOException {
        NodeAddress address = freeAddress();
        ActorSystem<Void> member = stranger(address);
        ActorSystem<Void> joiner = system(0, root.resolve("joiner"));
        Membership membership = entering(joiner, address);
        long uid = Cluster.get(member).selfMember().uniqueAddress().longUid();
        NodeStatus told = Awaitility.await()
                .atMost(PATIENCE)
                .until(
                        () -> {
                            new Wire(member.classicSystem())
                                    .send(
                                            membership.address(),
                                            new MembershipProtocol.Told(upAlone(address, uid, Optional.of("cluster"))));
                            return greeting();
                        },
                        status -> status.standing() == Standing.JOINING);

        var remote = (RemoteActorRefProvider) ((ExtendedActorSystem) member.classicSystem()).provider();
        remote.transport()
                .quarantine(
                        new Wire(member.classicSystem()).addressOf(told.address()),
                        Option.apply(told.uid()),
                        "it is no member any more");

        get(joiner.getWhenTerminated());
    }

    /** Akka ignores each further request to join, and the members ignore the gossip of a node that they do not know. */
    @Test
    void aNodeThatWasLetInButIsUnknownToTheMembersEndsToBeginAnew() throws IOException {
        NodeAddress address = freeAddress();
        // The node with the lower port is Akka's leader, so both need this setting.
        String nobodyGetsUp = "akka.cluster.min-nr-of-members = 3";
        ActorSystem<Void> member = system(address.port(), root, nobodyGetsUp);
        Cluster cluster = Cluster.get(member);
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        ActorSystem<Void> joiner = system(0, root.resolve("joiner"), nobodyGetsUp);
        Membership membership = entering(joiner, address);
        var withoutIt = new MembershipProtocol.Told(
                upAlone(address, cluster.selfMember().uniqueAddress().longUid(), Optional.of("cluster")));

        Awaitility.await().atMost(PATIENCE).until(() -> {
            new Wire(member.classicSystem()).send(membership.address(), withoutIt);
            return joiner.getWhenTerminated().toCompletableFuture().isDone();
        });

        assertThat(membership.entered()).isNotDone();
    }

    @Test
    void aNodeThatAnotherClusterLetsInEndsToBeginAnew() {
        ActorSystem<Void> foreign = member(List.of());
        NodeAddress address =
                Wire.member(Cluster.get(foreign).selfMember().uniqueAddress()).address();
        ActorSystem<Void> joiner = system(0, root.resolve("joiner"));
        Membership membership = entering(joiner, address);
        // The last words of the node that had this address before.
        var stale = new MembershipProtocol.Told(upWithoutAnybodyElse(address, Optional.of("cluster")));

        Awaitility.await().atMost(PATIENCE).until(() -> {
            new Wire(foreign.classicSystem()).send(membership.address(), stale);
            return joiner.getWhenTerminated().toCompletableFuture().isDone()
                    || membership.entered().toCompletableFuture().isDone();
        });

        assertThat(membership.entered()).isNotDone();
    }

    @Test
    void aNewNodeDoesNotJoinAClusterThatGreetsItUnasked() throws IOException {
        NodeAddress address = freeAddress();
        ActorSystem<Void> stranger = stranger(address);
        MembershipSettings waitsForAnother =
                new MembershipSettings(root, List.of(freeAddress()), 2, Optional.of(3), Optional.empty());
        NodeAddress newNode = Membership.start(system(0, root), waitsForAnother).address();
        MembershipProtocol.Hello hello =
                new MembershipProtocol.Hello(upWithoutAnybodyElse(address, Optional.of("other")));

        // A request for admission would be sent before the answer to the same greeting.
        Awaitility.await().atMost(PATIENCE).until(() -> {
            new Wire(stranger.classicSystem()).send(newNode, hello);
            return heard.stream().anyMatch(MembershipProtocol.Told.class::isInstance);
        });

        assertThat(heard).noneMatch(MembershipProtocol.AskAdmission.class::isInstance);
    }

    @Test
    void aNewNodeBeginsNoSecondClusterAtTheAddressOfAnAbsentNode() throws IOException {
        NodeAddress address = freeAddress();
        ActorSystem<Void> member = stranger(address);
        Membership newNode = Membership.start(system(0, root), listening());
        MembershipProtocol.Hello hello =
                new MembershipProtocol.Hello(upWithoutAnybodyElse(address, Optional.of("other")));

        Awaitility.await().atMost(PATIENCE).until(() -> {
            new Wire(member.classicSystem()).send(newNode.address(), hello);
            return newNode.admitted().toCompletableFuture().isDone();
        });

        assertThat(newNode.admitted())
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("cluster other has had a node at this address");
    }

    @Test
    void aNewNodeThatHearsNoClusterBeginsOne() {
        assertThat(get(Membership.start(system(0, root), listening()).admitted())
                        .nodeId())
                .isEqualTo(1);
    }

    private MembershipSettings listening() {
        return new MembershipSettings(
                root, List.of(), 1, Optional.of(1), Optional.empty(), Optional.empty(), true, Optional.empty());
    }

    @Test
    void aNodeDoesNotJoinThroughAMemberThatHasOnlyGreetedIt() throws IOException {
        NodeAddress address = freeAddress();
        Wire member = new Wire(stranger(address).classicSystem());
        NodeAddress joiner =
                entering(system(0, root.resolve("joiner")), address).address();
        var hello = new MembershipProtocol.Hello(upWithoutAnybodyElse(address, Optional.of("cluster")));
        greeting();

        Command answer = Awaitility.await()
                .atMost(PATIENCE)
                .until(
                        () -> {
                            member.send(joiner, hello);
                            return heard.stream()
                                    .filter(MembershipProtocol.Told.class::isInstance)
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();

        assertThat(((MembershipProtocol.Told) answer).from().standing()).isEqualTo(Standing.OUTSIDE);
    }

    @Test
    void aMemberThatRefusesANodeOffersItNoWayIn() throws IOException {
        NodeAddress address = freeAddress();
        Membership membership = started(system(0, root), List.of(address));
        Wire copy = new Wire(stranger(address).classicSystem());
        NodeStatus member = greeting();
        var registered = new BrokerDirectory.Entry(
                member.nodeId(), UUID.randomUUID(), member.directoryId(), member.address(), member.address(), true);
        membership.serve(() -> List.of(registered), LooksGone.NOBODY);
        heard.clear();
        NodeStatus sameId = outside(address, member.nodeId(), member.clusterId());

        // The member answers in order, so the pong comes last.
        Awaitility.await().atMost(PATIENCE).until(() -> {
            copy.send(member.address(), new MembershipProtocol.Hello(sameId));
            copy.send(member.address(), new MembershipProtocol.AskGrant(address, 1, member.clusterId()));
            copy.send(member.address(), new MembershipProtocol.Ping(address, 1));
            return heard.stream().anyMatch(MembershipProtocol.Pong.class::isInstance)
                    && heard.stream().anyMatch(MembershipProtocol.Refused.class::isInstance);
        });

        assertThat(heard).noneMatch(MembershipProtocol.Told.class::isInstance);
    }

    /** After a start of the whole cluster, this member may be the one that was replaced. */
    @Test
    void aMemberThatIsNotRegisteredYetRefusesNoOtherFolderWithItsId() throws IOException {
        NodeAddress address = freeAddress();
        memberThatKnows(address);
        Wire other = new Wire(stranger(address).classicSystem());
        NodeStatus member = greeting();
        heard.clear();
        var hello = new MembershipProtocol.Hello(outside(address, member.nodeId(), member.clusterId()));

        Awaitility.await().atMost(PATIENCE).until(() -> {
            other.send(member.address(), hello);
            other.send(member.address(), new MembershipProtocol.Ping(address, 1));
            return heard.stream().anyMatch(MembershipProtocol.Pong.class::isInstance);
        });

        assertThat(heard)
                .noneMatch(MembershipProtocol.Refused.class::isInstance)
                .noneMatch(MembershipProtocol.Told.class::isInstance);
    }

    @Test
    void aNodeThatBecomesAMemberOffersNoWayInUnasked() throws IOException {
        NodeAddress address = freeAddress();
        Wire stranger = new Wire(stranger(address).classicSystem());
        Membership member = started(system(0, root), List.of(address));

        Awaitility.await().atMost(PATIENCE).until(() -> {
            stranger.send(member.address(), new MembershipProtocol.Ping(address, 1));
            return heard.stream().anyMatch(MembershipProtocol.Pong.class::isInstance);
        });

        assertThat(heard).noneMatch(MembershipProtocol.Told.class::isInstance);
    }

    @Test
    void aReplacedNodeFindsNoWayInWhileItsReplacementIsFenced() throws IOException {
        NodeAddress address = freeAddress();
        Wire owner = new Wire(stranger(address).classicSystem());
        Membership member = started(system(0, root), List.of());
        var replacement = new BrokerDirectory.Entry(
                3, UUID.randomUUID(), UUID.randomUUID(), member.address(), member.address(), false);
        member.serve(() -> List.of(replacement), LooksGone.NOBODY);
        var hello =
                new MembershipProtocol.Hello(outside(address, 3, member.gate().clusterId()));

        Awaitility.await().atMost(PATIENCE).until(() -> {
            owner.send(member.address(), hello);
            owner.send(member.address(), new MembershipProtocol.Ping(address, 1));
            return heard.stream().anyMatch(MembershipProtocol.Pong.class::isInstance);
        });

        assertThat(heard).noneMatch(MembershipProtocol.Told.class::isInstance);
    }

    @Test
    void aNewNodeDoesNotGetTheIdOfAFounderOrVoterThatHasNotJoinedYet() throws IOException {
        List<NodeAddress> founders =
                Stream.of(freeAddress(), freeAddress()).sorted().toList();
        ActorSystem<Void> late = system(founders.get(1).port(), root.resolve("late"));
        Membership.start(
                late, new MembershipSettings(root.resolve("late"), founders, 2, Optional.of(2), Optional.empty()));
        Membership first = Membership.start(
                system(founders.get(0).port(), root),
                new MembershipSettings(root, founders, 2, Optional.of(1), Optional.empty()));
        Admission admission = get(first.admitted());
        late.terminate();
        get(late.getWhenTerminated());
        voters.set(admission.firstVoters());
        first.enter(new JournalOf(voters, admission.directoryId()));
        get(first.entered());
        VoterAt self = admission.firstVoters().orElseThrow().voters().getFirst();
        voters.set(Optional.of(new KnownVoters(1, 1, List.of(self, new VoterAt(3, UUID.randomUUID(), freeAddress())))));

        Membership newNode = Membership.start(
                system(0, root.resolve("new")),
                new MembershipSettings(root.resolve("new"), founders, 0, Optional.empty(), Optional.empty()));

        assertThat(get(newNode.admitted()).nodeId()).isEqualTo(4);
    }

    private static NodeStatus outside(NodeAddress address, int nodeId, Optional<String> clusterId) {
        return new NodeStatus(
                new Candidate(address, UUID.randomUUID(), Optional.empty(), 0),
                STRANGERS_NUMBER,
                nodeId,
                clusterId,
                Optional.empty(),
                Standing.OUTSIDE,
                Optional.empty(),
                List.of(),
                6,
                6,
                false);
    }

    /** The stranger is the only voter of a later set, and up in a cluster of its own. */
    private static NodeStatus upWithoutAnybodyElse(NodeAddress address, Optional<String> clusterId) {
        return upAlone(address, STRANGERS_NUMBER, clusterId);
    }

    private static NodeStatus upAlone(NodeAddress address, long uid, Optional<String> clusterId) {
        UUID folder = new UUID(0, STRANGERS_NUMBER);
        return new NodeStatus(
                new Candidate(address, folder, Optional.empty(), 0),
                uid,
                STRANGERS_NUMBER,
                clusterId,
                Optional.empty(),
                Standing.UP,
                Optional.of(new KnownVoters(9, 9, List.of(new VoterAt(STRANGERS_NUMBER, folder, address)))),
                List.of(new MemberAt(address, uid)),
                6,
                6,
                false);
    }

    /** A node of the cluster "cluster" that is no voter, so it can only join. */
    private Membership entering(ActorSystem<Void> system, NodeAddress join) {
        var belonging = new MembershipSettings.Belonging("cluster", 1);
        Membership membership = Membership.start(
                system,
                new MembershipSettings(
                        root.resolve("joiner"), List.of(join), 0, Optional.of(1), Optional.of(belonging)));
        membership.enter(new JournalOf(new AtomicReference<>(Optional.empty()), new UUID(0, 1)));
        return membership;
    }

    /** A cluster of one, which was told of another node with {@code --join}. */
    private ActorSystem<Void> memberThatKnows(NodeAddress other) {
        return member(List.of(other));
    }

    private ActorSystem<Void> member(List<NodeAddress> join) {
        ActorSystem<Void> system = system(0, root);
        started(system, join);
        return system;
    }

    private Membership started(ActorSystem<Void> system, List<NodeAddress> join) {
        Membership membership =
                Membership.start(system, new MembershipSettings(root, join, 1, Optional.of(1), Optional.empty()));
        Admission admission = get(membership.admitted());
        voters.set(admission.firstVoters());
        membership.enter(new JournalOf(voters, admission.directoryId()));
        get(membership.entered());
        return membership;
    }

    private ActorSystem<Void> stranger(NodeAddress address) {
        ActorSystem<Void> system = system(address.port(), root.resolve("stranger"));
        system.systemActorOf(
                Behaviors.<Command>receiveMessage(command -> {
                    heard.add(command);
                    return Behaviors.same();
                }),
                Wire.ACTOR,
                Props.empty());
        return system;
    }

    private NodeStatus greeting() {
        Command hello = Awaitility.await("a greeting")
                .atMost(PATIENCE)
                .until(heard::poll, MembershipProtocol.Hello.class::isInstance);
        return ((MembershipProtocol.Hello) hello).from();
    }

    private ActorSystem<Void> system(int port, Path folder) {
        return system(port, folder, "");
    }

    private ActorSystem<Void> system(int port, Path folder, String settings) {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                NodeActors.SYSTEM_NAME,
                ConfigFactory.parseString("akka.loglevel = WARNING\nottla.journal.format-alone = off\n" + settings)
                        .withFallback(NodeConfig.of("127.0.0.1", port, folder, 1)));
        systems.add(system);
        return system;
    }

    private static NodeAddress freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new NodeAddress("127.0.0.1", socket.getLocalPort());
        }
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** A journal that knows of voters and of nothing else. */
    private record JournalOf(AtomicReference<Optional<KnownVoters>> voters, UUID directoryId) implements JournalView {
        @Override
        public void recovered(KnownVoters voters) {}

        @Override
        public Optional<KnownVoters> knownVoters() {
            return voters.get();
        }

        @Override
        public void peers(Collection<NodeAddress> addresses) {}
    }
}
