package io.ottla.actors.membership;

import akka.actor.ExtendedActorSystem;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Down;
import akka.remote.RemoteActorRefProvider;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.membership.state.DowningCase;
import io.ottla.actors.membership.state.DowningPatience;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.PairPatience;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.time.Uptime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import scala.Option;

/**
 * Downs members that a majority of the voters has no answer from (safety rule M3): at once those whose process is seen to be
 * gone (M5), and others when {@link DowningPatience} is over (M10).
 */
final class Downing {
    private static final long LEAVE_IT_TO_OTHERS_MS = 300;
    private static final long NOT_PROVEN = -1;

    private final MembershipCore core;
    private final Map<MemberAt, Case> cases = new HashMap<>();
    private final Set<NodeAddress> probing = new HashSet<>();
    private final Set<MemberAt> downed = new HashSet<>();
    private final PairPatience patience;
    private final PairPatience controllerPatience;
    private final Dependants dependants;
    private final Reconnects reconnects;
    private final Consumer<MemberAt> onQuarantine;
    private long asks;

    /**
     * Downing of a member.
     *
     * @param onQuarantine called for each incarnation that this node quarantines
     */
    Downing(MembershipCore core, Consumer<MemberAt> onQuarantine) {
        this.core = core;
        this.patience = new PairPatience(core.silence()::stretch);
        this.controllerPatience = new PairPatience(core.silence()::stretch);
        this.dependants = new Dependants(core);
        this.reconnects = new Reconnects(core);
        this.onQuarantine = onQuarantine;
    }

    /** A case, and what this node itself knows about it. */
    private static final class Case {
        private final DowningCase facts;
        /** Whether its ports were seen to be closed; Akka may not have missed it yet. */
        private boolean gone;
        /** Whether it did not answer this node itself. */
        private boolean missedByMe;
        /** Whether the last question that the voters decided went in its favour. */
        private boolean reachedByOthers;

        /** Since when no majority has reached it. */
        private long missedSinceMs;

        private long provenAtMs = NOT_PROVEN;

        Case(DowningCase facts, long nowMs) {
            this.missedSinceMs = nowMs;
            this.facts = facts;
        }
    }

    boolean isBusy() {
        return !cases.isEmpty();
    }

    /** A node asks to get in. */
    void joinerHeard() {
        dependants.joinerHeard();
    }

    /** A connection to this broker broke. */
    void connectionLost(int brokerId) {
        core.directory().brokers().stream()
                .filter(broker -> broker.id() == brokerId)
                .findFirst()
                .ifPresent(broker -> probe(broker.control(), Optional.of(broker.kafka())));
    }

    /** A connection to the port for other nodes at this address broke. */
    void connectionLost(NodeAddress control) {
        probe(control, brokerAt(control).map(BrokerDirectory.Entry::kafka));
    }

    void probed(MembershipProtocol.GoneProbed probed) {
        probing.remove(probed.address());
        if (!probed.gone()) {
            return;
        }
        brokerAt(probed.address())
                .filter(BrokerDirectory.Entry::live)
                .ifPresent(broker -> core.controller().looksGone(broker.id(), broker.incarnation()));
        for (MemberAt member : core.members()) {
            if (member.address().equals(probed.address())) {
                begin(member).ifPresent(begun -> {
                    begun.gone = true;
                    ask(begun);
                });
            }
        }
    }

    void checked(MembershipProtocol.Checked checked) {
        Case about = cases.get(checked.subject());
        if (about == null) {
            return;
        }
        if (checked.nodeId() == core.nodeId() && checked.directoryId().equals(core.directoryId())) {
            about.missedByMe = !checked.answered();
        }
        about.facts.said(
                checked.ask(),
                checked.nodeId(),
                checked.directoryId(),
                checked.answered(),
                checked.voters().or(core::voters).orElseThrow());
        conclude(about);
    }

    /** Takes up what Akka cannot reach, asks again, and drops what has come back or has gone. */
    void look() {
        ClusterEvent.CurrentClusterState state = core.cluster().state();
        Set<MemberAt> unreachable = new HashSet<>();
        for (Member member : state.getUnreachable()) {
            if (!member.status().equals(MemberStatus.down())) {
                unreachable.add(Wire.member(member.uniqueAddress()));
            }
        }
        reconnects.look(unreachable);
        // The courier keeps a node reachable even if its other actors hang. The voters' question needs those (safety
        // rule M11).
        if (core.directory().missesController()) {
            dependants.controller().ifPresent(member -> unreachable.add(Wire.member(member.uniqueAddress())));
        }
        Set<MemberAt> present = new HashSet<>(core.members());
        downed.retainAll(present);
        cases.values()
                .removeIf(one -> !present.contains(one.facts.subject())
                        || (!one.gone && !unreachable.contains(one.facts.subject())));
        unreachable.forEach(this::begin);
        long now = core.nowMs();
        for (Case one : List.copyOf(cases.values())) {
            conclude(one);
            if (now - one.facts.askedAtMs() >= DowningCase.ASK_EVERY_MS) {
                ask(one);
            }
        }
        Set<NodeAddress> cutOff = cases.values().stream()
                .filter(one -> one.missedByMe && one.reachedByOthers)
                .map(one -> one.facts.subject().address())
                .collect(Collectors.toSet());
        core.outcome().links().update(cutOff, Uptime.ms());
        patience.keepOnly(cutOff.isEmpty() || !dependants.waitForConvergence() ? Set.of() : cutOff);
        handOverIfAwaited(cutOff, now);
    }

    /**
     * A broker that cannot reach the controller stays fenced. If partitions wait for it, the controller moves to the next node, which may
     * reach it (safety rule M11).
     */
    private void handOverIfAwaited(Set<NodeAddress> cutOff, long nowMs) {
        Member self = core.cluster().selfMember();
        Optional<BrokerDirectory.Entry> awaited = cutOff.stream()
                .filter(any -> dependants.controller().filter(self::equals).isPresent())
                .flatMap(address -> brokerAt(address).stream())
                .filter(broker -> !broker.live() && core.directory().isAwaited(broker.id()))
                .findFirst();
        controllerPatience.keepOnly(
                awaited.map(broker -> Set.of(broker.control())).orElse(Set.of()));
        if (awaited.isPresent() && controllerPatience.isOver(awaited.get().control(), nowMs)) {
            core.context()
                    .getLog()
                    .warn(
                            "partitions wait for broker {}, which only other nodes reach; restarting this node, so that another one runs the controller",
                            awaited.orElseThrow().id());
            core.cluster().manager().tell(new Down(self.address()));
        }
    }

    private void probe(NodeAddress control, Optional<NodeAddress> kafka) {
        if (control.equals(core.self().address()) || !probing.add(control)) {
            return;
        }
        var outcome = kafka.map(port -> core.probe().gone(port, control))
                .orElseGet(() -> core.probe().gone(control));
        core.context()
                .pipeToSelf(
                        outcome,
                        (gone, failure) -> new MembershipProtocol.GoneProbed(control, Boolean.TRUE.equals(gone)));
    }

    private Optional<Case> begin(MemberAt subject) {
        if (subject.equals(core.self()) || downed.contains(subject)) {
            return Optional.empty();
        }
        return core.voters()
                .map(voters -> cases.computeIfAbsent(
                        subject,
                        _ -> new Case(new DowningCase(subject, voters, core.silence()::stretch), core.nowMs())));
    }

    private void ask(Case about) {
        about.facts.asks(++asks, core.nowMs());
        MembershipProtocol.Check question = new MembershipProtocol.Check(
                core.self().address(), asks, about.facts.subject(), core.gate().clusterId());
        core.wire().send(core.self().address(), question);
        for (VoterAt voter : about.facts.voters()) {
            if (!voter.is(core.nodeId(), core.directoryId())) {
                core.send(voter, question);
            }
        }
    }

    private void conclude(Case about) {
        long now = core.nowMs();
        switch (about.facts.finding(now)) {
            case GONE -> {
                about.reachedByOthers = false;
                if (!about.gone && !isPatienceOver(about, now)) {
                    about.provenAtMs = NOT_PROVEN;
                    return;
                }
                about.provenAtMs = about.provenAtMs == NOT_PROVEN ? now : about.provenAtMs;
                // One change spreads faster than several; a second one would do no harm (M3).
                if (isLowest(about.facts.subject()) || now - about.provenAtMs > LEAVE_IT_TO_OTHERS_MS) {
                    down(about);
                }
            }
            case REACHED_BY_OTHERS -> {
                about.gone = false;
                about.reachedByOthers = true;
                about.missedSinceMs = now;
                if (about.missedByMe) {
                    lackOnlyEachOther(about.facts.subject());
                }
            }
            case OPEN -> about.provenAtMs = NOT_PROVEN;
        }
    }

    private boolean isPatienceOver(Case about, long nowMs) {
        MemberAt subject = about.facts.subject();
        return new DowningPatience(core.silence().ms())
                .isOver(nowMs - about.missedSinceMs, dependants.of(subject), dependants.isStarting(subject));
    }

    private boolean isLowest(MemberAt subject) {
        Set<NodeAddress> reachable = new TreeSet<>();
        core.members().forEach(member -> reachable.add(member.address()));
        cases.keySet().forEach(missed -> reachable.remove(missed.address()));
        reachable.remove(subject.address());
        return reachable.isEmpty()
                || reachable.iterator().next().equals(core.self().address());
    }

    private void down(Case about) {
        MemberAt subject = about.facts.subject();
        cases.remove(subject);
        // A node that was downed itself is about to end, and has a view that the others have left behind.
        boolean ousted = core.cluster().selfMember().status().equals(MemberStatus.down());
        if (ousted || !core.members().contains(subject) || !downed.add(subject)) {
            return;
        }
        String why =
                about.gone ? "its ports are closed" : dependants.of(subject).why();
        core.context()
                .getLog()
                .warn("downing {}: a majority of the voters cannot reach it, and {}", subject.address(), why);
        quarantine(subject);
        core.cluster().manager().tell(new Down(core.wire().addressOf(subject.address())));
    }

    /**
     * Another node has downed it. Where Akka sees it go from up to removed, because the news of both came together, it takes it for one
     * that left in order, and drops all that it sends without telling it. If it only stood still, it would never hear from this node
     * that the cluster has gone on (M4).
     */
    void expelled(MemberAt subject) {
        quarantine(subject);
    }

    /** Makes it unreachable for this node at once and for good, so that it is removed without waiting for missed heartbeats. */
    private void quarantine(MemberAt subject) {
        // It will not count as unreachable for long enough. Yet it must hear of the quarantine as soon as the network
        // is back (M4).
        reconnects.replace(subject);
        if (core.context().getSystem().classicSystem() instanceof ExtendedActorSystem system
                && system.provider() instanceof RemoteActorRefProvider remote) {
            remote.transport()
                    .quarantine(
                            core.wire().addressOf(subject.address()),
                            Option.apply(subject.uid()),
                            "it is no member any more");
        }
        core.outcome().downed().add(subject, core.nowMs());
        onQuarantine.accept(subject);
    }

    private void lackOnlyEachOther(MemberAt subject) {
        List<Member> members = dependants.members();
        if (!dependants.waitForConvergence() || !patience.isOver(subject.address(), core.nowMs())) {
            return;
        }
        Member self = core.cluster().selfMember();
        members.stream()
                .filter(member -> Dependants.is(member, subject))
                .findFirst()
                .ifPresent(other -> {
                    Member younger = self.isOlderThan(other) ? other : self;
                    core.context()
                            .getLog()
                            .warn(
                                    "{} and {} cannot reach each other and block membership changes; downing the younger, {}",
                                    self.address(),
                                    other.address(),
                                    younger.address());
                    core.cluster().manager().tell(new Down(younger.address()));
                });
    }

    private Optional<BrokerDirectory.Entry> brokerAt(NodeAddress control) {
        return core.directory().brokers().stream()
                .filter(broker -> broker.control().equals(control))
                .findFirst();
    }
}
