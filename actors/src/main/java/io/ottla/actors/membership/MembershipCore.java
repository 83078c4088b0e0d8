package io.ottla.actors.membership;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.typed.Cluster;
import io.ottla.actors.courier.Silence;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.membership.MembershipProtocol.Command;
import io.ottla.actors.membership.state.Candidate;
import io.ottla.actors.membership.state.DownedNodes;
import io.ottla.actors.membership.state.Grants;
import io.ottla.actors.membership.state.Greetings;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.Proposal;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.membership.state.Whereabouts;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.level.Capability;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Data shared by the states of the membership actor. Confined to that actor. */
final class MembershipCore {
    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final MembershipSettings settings;
    private final PeerProbe probe;
    private final MembershipFiles files;
    private final Outcome outcome;
    private final Cluster cluster;
    private final Wire wire;
    private final MemberAt self;
    private final Grants grants = new Grants();
    private final Greetings greetings = new Greetings();
    private final Silence silence;
    private final WaitReporter waiting;
    private final Optional<MembershipFiles.Rivals> rivals;
    private final List<NodeAddress> knownMembers;
    private final Whereabouts whereabouts = new Whereabouts();
    private MembershipFiles.Bootstrapped bootstrapped;
    private Optional<MembershipSettings.Belonging> belonging;
    private Optional<JournalView> journal = Optional.empty();
    private BrokerDirectory directory = BrokerDirectory.EMPTY;
    private LooksGone controller = LooksGone.NOBODY;
    private Standing standing = Standing.OUTSIDE;
    private CompletableFuture<@Nullable Void> disk = CompletableFuture.completedFuture(null);

    /** What the rest of the node waits for. */
    record Outcome(
            CompletableFuture<Admission> admitted,
            CompletableFuture<@Nullable Void> entered,
            ClusterGate gate,
            DownedNodes downed,
            BrokenLinks links) {
        void refuse(String why) {
            MembershipRefusedException refusal = new MembershipRefusedException(why);
            admitted.completeExceptionally(refusal);
            entered.completeExceptionally(refusal);
        }
    }

    MembershipCore(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            MembershipSettings settings,
            MembershipFiles files,
            MembershipFiles.Stored stored,
            PeerProbe probe,
            Outcome outcome) {
        this.context = context;
        this.timers = timers;
        this.settings = settings;
        this.probe = probe;
        this.outcome = outcome;
        this.cluster = Cluster.get(context.getSystem());
        this.wire = new Wire(context.getSystem().classicSystem());
        this.self = Wire.member(cluster.selfMember().uniqueAddress());
        this.silence = Silence.of(context.getSystem());
        this.files = files;
        this.waiting = new WaitReporter(context.getLog(), nowMs());
        this.bootstrapped = stored.bootstrapped();
        this.knownMembers = stored.members();
        this.rivals = stored.rivals();
        this.belonging = settings.belonging().or(this::founded);
        stored.grantedTo().ifPresent(to -> grants.restore(to, nowMs()));
        belonging.filter(_ -> settings.unmigrated().isEmpty()).ifPresent(this::admit);
    }

    /** A founder that was stopped between its last agreement and the formatting of its folders. */
    private Optional<MembershipSettings.Belonging> founded() {
        return bootstrapped
                .proposal()
                .filter(proposal -> bootstrapped.valid() && settings.formerly().isEmpty())
                .flatMap(proposal -> proposal.members().stream()
                        .filter(member -> member.directoryId().equals(bootstrapped.directoryId()))
                        .map(member -> new MembershipSettings.Belonging(proposal.clusterId(), member.nodeId()))
                        .findFirst());
    }

    /** Tells the rest of the node which cluster it belongs to. */
    private void admit(MembershipSettings.Belonging to) {
        outcome.gate().belongTo(to.clusterId());
        outcome.admitted()
                .complete(new Admission(to.clusterId(), to.nodeId(), bootstrapped.directoryId(), firstVoters()));
    }

    private Optional<KnownVoters> firstVoters() {
        return founding().map(Proposal::firstVoters);
    }

    /** How the cluster began, if this node is one of its founders. */
    Optional<Proposal> founding() {
        return bootstrapped.valid() ? bootstrapped.proposal() : Optional.empty();
    }

    ActorContext<Command> context() {
        return context;
    }

    TimerScheduler<Command> timers() {
        return timers;
    }

    MembershipSettings settings() {
        return settings;
    }

    PeerProbe probe() {
        return probe;
    }

    MembershipFiles files() {
        return files;
    }

    Outcome outcome() {
        return outcome;
    }

    ClusterGate gate() {
        return outcome.gate();
    }

    Cluster cluster() {
        return cluster;
    }

    Wire wire() {
        return wire;
    }

    MemberAt self() {
        return self;
    }

    Grants grants() {
        return grants;
    }

    Optional<JournalView> journal() {
        return journal;
    }

    BrokerDirectory directory() {
        return directory;
    }

    LooksGone controller() {
        return controller;
    }

    Optional<MembershipSettings.Belonging> belonging() {
        return belonging;
    }

    MembershipFiles.Bootstrapped bootstrapped() {
        return bootstrapped;
    }

    long nowMs() {
        return Wire.CLOCK.getAsLong();
    }

    void waitsFor(String why) {
        waiting.tell(why, nowMs());
    }

    void standing(Standing now) {
        standing = now;
    }

    void bootstrapped(MembershipFiles.Bootstrapped now) {
        bootstrapped = now;
    }

    void belongsTo(MembershipSettings.Belonging now) {
        belonging = Optional.of(now);
        admit(now);
    }

    void opened(JournalView view) {
        journal = Optional.of(view);
    }

    void serves(MembershipProtocol.Serve serve) {
        directory = serve.directory();
        controller = serve.controller();
    }

    Silence silence() {
        return silence;
    }

    int nodeId() {
        return belonging.map(MembershipSettings.Belonging::nodeId).orElse(-1);
    }

    boolean isBrokerless() {
        return !Wire.hasBroker(cluster.selfMember());
    }

    UUID directoryId() {
        return journal.map(JournalView::directoryId).orElse(bootstrapped.directoryId());
    }

    Optional<Integer> wantedNodeId() {
        return settings.formerly().map(MembershipSettings.Belonging::nodeId).or(settings::wantedNodeId);
    }

    Candidate candidate() {
        return new Candidate(self.address(), directoryId(), settings.wantedNodeId(), settings.expected());
    }

    /** The newest voters this node knows of: what the journal knows, or what the cluster began with. */
    Optional<KnownVoters> voters() {
        return journal.flatMap(JournalView::knownVoters).or(this::firstVoters);
    }

    /** Every other address where a node of the cluster may be. */
    Set<NodeAddress> contacts() {
        Set<NodeAddress> all = new LinkedHashSet<>(settings.join());
        all.addAll(remembered());
        all.remove(self.address());
        return all;
    }

    /** The addresses at which this node's folder remembers nodes of its cluster. */
    Set<NodeAddress> remembered() {
        Set<NodeAddress> all = new LinkedHashSet<>(knownMembers);
        voters().ifPresent(known -> known.voters().forEach(voter -> all.add(voter.address())));
        all.remove(self.address());
        return all;
    }

    /** Those that an earlier start has met. */
    Optional<MembershipFiles.Rivals> rivals() {
        return rivals;
    }

    /** A node has told where it is. */
    void heard(NodeStatus status) {
        greetings.answered(status.address(), nowMs());
        if (status.clusterId().isPresent() && status.clusterId().equals(gate().clusterId())) {
            whereabouts.heard(status.directoryId(), status.address());
        }
    }

    /** Sends to another voter, wherever it may be. */
    void send(VoterAt voter, MembershipProtocol.Remote message) {
        whereabouts.of(voter).stream()
                .filter(address -> !address.equals(self.address()))
                .forEach(address -> wire.send(address, message));
    }

    /** The other nodes that {@code --join} names. */
    Set<NodeAddress> othersToJoin() {
        Set<NodeAddress> others = new LinkedHashSet<>(settings.join());
        others.remove(self.address());
        return others;
    }

    NodeStatus status() {
        Optional<String> clusterId = belonging.map(MembershipSettings.Belonging::clusterId);
        return new NodeStatus(
                candidate(),
                self.uid(),
                nodeId(),
                clusterId,
                clusterId.isPresent() ? Optional.empty() : bootstrapped.proposal(),
                standing,
                voters(),
                // A node that has left would list only itself, and the others would take that for their removal.
                standing == Standing.UP && !cluster.isTerminated() ? membersWithSelf() : List.of(),
                directory.level(),
                Capability.NEWEST_LEVEL,
                isBrokerless());
    }

    /** Akka's view may still lack a node that has just become a member. */
    private List<MemberAt> membersWithSelf() {
        return Stream.concat(members().stream(), Stream.of(self)).distinct().toList();
    }

    /** The members of the cluster as Akka knows them now. */
    List<MemberAt> members() {
        return Wire.members(cluster);
    }

    /**
     * Does something on disk, one after the other, without holding the actor; its outcome comes as a message. That a disk is full must not end
     * the actor: it is tried again, and there may be room.
     */
    void onDisk(Runnable work, Command done, Function<Throwable, Command> failed) {
        disk = disk.handleAsync(
                (before, failure) -> {
                    work.run();
                    return null;
                },
                context.getSystem().dispatchers().lookup(DispatcherSelector.blocking()));
        context.pipeToSelf(disk, (nothing, failure) -> failure == null ? done : failed.apply(failure));
    }

    /** What keeps the node from writing to its folder, in words for its operator. */
    String cannotWrite(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return "cannot write to " + settings.folder() + " (" + cause.getMessage()
                + "): make room; it is tried again and again";
    }

    /** Says hello where somebody listens, as often as {@link Greetings} allows. The actor passes a probe's outcome to {@link #probed}. */
    void greet(NodeAddress address) {
        switch (greetings.next(address, nowMs())) {
            case PROBE ->
                context.pipeToSelf(
                        probe.gone(address),
                        (gone, failure) -> new MembershipProtocol.Probed(address, Boolean.TRUE.equals(gone)));
            case HELLO -> wire.send(address, new MembershipProtocol.Hello(status()));
            case WAIT -> {}
        }
    }

    void probed(MembershipProtocol.Probed probed) {
        greetings.probed(probed.address(), probed.gone(), nowMs());
        if (!probed.gone()) {
            wire.send(probed.address(), new MembershipProtocol.Hello(status()));
        }
    }
}
