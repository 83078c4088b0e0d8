package io.ottla.actors.membership;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.typed.Join;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.membership.MembershipProtocol.Command;
import io.ottla.actors.membership.state.BrokerlessEntry;
import io.ottla.actors.membership.state.Foreigners;
import io.ottla.actors.membership.state.Heard;
import io.ottla.actors.membership.state.JoinAttempts;
import io.ottla.actors.membership.state.JoinStep;
import io.ottla.actors.membership.state.Joining;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.RivalVoters;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.membership.state.SuspendDetector;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;

/** A node whose folders belong to a cluster, on its way into it (safety rule M1). */
final class Entering extends MembershipBehavior {
    private final Joining joining;
    private final SuspendDetector suspendDetector;
    private final Foreigners foreigners;
    private final JoinAttempts attempts;
    private boolean ending;

    Entering(MembershipCore core, Checks checks) {
        super(core, checks);
        long sinceMs = core.nowMs();
        foreigners = new Foreigners(core.othersToJoin(), sinceMs);
        attempts = new JoinAttempts(core.self());
        joining = new Joining(core.self().address(), core.silence()::stretch, sinceMs);
        suspendDetector = new SuspendDetector(sinceMs, System.currentTimeMillis());
    }

    @Override
    public Receive<Command> createReceive() {
        return answering()
                .onMessage(MembershipProtocol.Enter.class, this::onEnter)
                .onMessage(MembershipProtocol.Tick.class, tick -> onTick())
                .onMessage(MembershipProtocol.Probed.class, this::onProbed)
                .onMessage(MembershipProtocol.Granted.class, this::onGranted)
                .onMessage(MembershipProtocol.BecameUp.class, up -> onUp())
                .onMessage(MembershipProtocol.Refused.class, refused -> refuse(refused.why()))
                .onMessage(MembershipProtocol.RivalsNoted.class, noted -> refuse(noted.why()))
                .onMessage(MembershipProtocol.Quarantined.class, this::onQuarantined)
                .onAnyMessage(notYet -> this)
                .build();
    }

    private Behavior<Command> onEnter(MembershipProtocol.Enter enter) {
        Optional<MembershipFiles.Rivals> rivals = core.rivals()
                .filter(met -> enter.journal()
                        .knownVoters()
                        .filter(known -> known.epoch() == met.epoch())
                        .isPresent());
        if (rivals.isPresent()) {
            return refuse(rivals.get().refusal());
        }
        core.opened(enter.journal());
        if (recoveredAlone().isEmpty()) {
            // The voters of a recovery make others drop their journals, so those hear of them only once this node runs.
            enter.journal().peers(core.contacts());
        }
        core.contacts().forEach(core::greet);
        return step();
    }

    private Behavior<Command> onTick() {
        core.contacts().forEach(core::greet);
        return step();
    }

    private Behavior<Command> onProbed(MembershipProtocol.Probed probed) {
        core.probed(probed);
        if (probed.gone()) {
            joining.heard(probed.address(), Heard.refusal(core.nowMs()));
            return step();
        }
        return this;
    }

    /** A member that greets has not checked this node's id yet. So the node joins only when its own greeting is answered. */
    @Override
    Behavior<Command> onHello(NodeStatus from) {
        if (from.standing() != Standing.UP
                || !from.clusterId().equals(core.gate().clusterId())) {
            return super.onHello(from);
        }
        answer(from);
        core.wire().send(from.address(), new MembershipProtocol.Hello(core.status()));
        return this;
    }

    @Override
    Behavior<Command> onStatus(NodeStatus from) {
        String own = core.belonging().orElseThrow().clusterId();
        String theirs = from.clusterId().orElse("");
        if (theirs.equals(own)) {
            foreigners.heardOwn();
            if (from.voters().filter(voters -> !fitsOwn(voters, from)).isPresent()) {
                return this;
            }
            attempts.heard(new MemberAt(from.address(), from.uid()), from.members());
            if (from.standing() == Standing.UP
                    && !core.members().isEmpty()
                    && attempts.isForgotten(from.members(), core.nowMs())) {
                restart("this node was let in, but the members do not know it");
            }
            joining.heard(from.address(), news(from));
            return step();
        }
        if (core.gate().isForeign(from.clusterId())) {
            foreigners.heard(from.address(), theirs);
        }
        // Nobody of this cluster is at that address. A node without a cluster joins when there is something to join.
        joining.heard(from.address(), Heard.refusal(core.nowMs()));
        return this;
    }

    /** Whether this node may take the other's word, as far as recoveries go. A node joins only without a journal that one has replaced. */
    private boolean fitsOwn(KnownVoters theirs, NodeStatus from) {
        if (theirs.recoveries() > core.voters().map(KnownVoters::recoveries).orElse(0L)) {
            core.journal().ifPresent(journal -> journal.recovered(theirs));
            return false;
        }
        Optional<String> refusal = recoveredAlone()
                .filter(_ -> from.standing() == Standing.UP)
                .flatMap(own -> RivalVoters.refusal(own, theirs, from.members()));
        refusal.ifPresent(this::refuseForGood);
        return refusal.isEmpty();
    }

    /** A supervisor starts the node again and again. One of those starts would meet too few rivals, and replace their journal. */
    private void refuseForGood(String why) {
        if (!ending) {
            ending = true;
            MembershipFiles.Rivals rivals =
                    new MembershipFiles.Rivals(core.voters().orElseThrow().epoch(), why);
            MembershipProtocol.RivalsNoted noted = new MembershipProtocol.RivalsNoted(why);
            core.onDisk(() -> core.files().save(rivals), noted, failure -> noted);
        }
    }

    private Optional<KnownVoters> recoveredAlone() {
        return core.voters().filter(known -> known.recoveries() > 0 && votesAlone());
    }

    /** Nobody waits for a node without a broker to begin the membership. */
    private Heard news(NodeStatus from) {
        if (from.brokerless() && from.standing() == Standing.OUTSIDE) {
            return Heard.refusal(core.nowMs());
        }
        return Heard.answer(from.standing(), from.voters(), core.nowMs());
    }

    private Behavior<Command> step() {
        long now = core.nowMs();
        if (suspendDetector.isOver(now, System.currentTimeMillis())) {
            joining.forget();
        }
        core.journal().flatMap(JournalView::refusal).ifPresent(core.outcome()::refuse);
        if (leavesStrangers()
                || core.journal().isEmpty()
                || core.outcome().entered().isCompletedExceptionally()) {
            return this;
        }
        if (core.isBrokerless() && votes()) {
            core.outcome().refuse(BrokerlessEntry.whyNotOf(core.nodeId()));
            return this;
        }
        if (foreigners.blockStart(core.remembered(), votesAlone())) {
            foreigners.refusal(core.belonging().orElseThrow().clusterId(), now).ifPresent(core.outcome()::refuse);
            return this;
        }
        JoinStep next = joining.step(core.contacts(), core.voters(), now);
        if (next instanceof JoinStep.JoinThrough through) {
            joinThrough(through.members(), now);
            return this;
        }
        if (!core.members().isEmpty()) {
            if (attempts.isStranded(now)) {
                restart("all members that this node was joining are gone");
            }
            return this;
        }
        core.standing(Standing.OUTSIDE);
        if (core.isBrokerless()) {
            core.waitsFor("this node has no broker, and none serves at " + core.contacts());
        } else if (next instanceof JoinStep.Begin) {
            begin();
        } else if (next instanceof JoinStep.AskFor ask) {
            return askVoters(ask);
        } else if (next instanceof JoinStep.Await await) {
            core.waitsFor(await.why());
        }
        return this;
    }

    private boolean votesAlone() {
        return votes() && core.voters().filter(known -> known.majority() == 1).isPresent();
    }

    private boolean votes() {
        return core.voters()
                .filter(known -> known.include(core.nodeId(), core.directoryId()))
                .isPresent();
    }

    private void joinThrough(List<NodeAddress> members, long now) {
        core.standing(Standing.JOINING);
        attempts.ask(members, now).ifPresent(through -> {
            core.context().getLog().info("joining the cluster through {}", through);
            core.cluster().manager().tell(Join.create(core.wire().addressOf(through)));
        });
    }

    private void begin() {
        if (!core.grants().isBoundToAnother(core.self().address(), core.nowMs())) {
            core.standing(Standing.JOINING);
            attempts.begin(core.nowMs());
            core.cluster()
                    .manager()
                    .tell(Join.create(core.wire().addressOf(core.self().address())));
        }
    }

    private Behavior<Command> askVoters(JoinStep.AskFor ask) {
        for (VoterAt voter : ask.voters()) {
            if (!voter.is(core.nodeId(), core.directoryId())) {
                core.send(
                        voter,
                        new MembershipProtocol.AskGrant(
                                core.self().address(), ask.ask(), core.gate().clusterId()));
            } else if (core.grants().grant(core.self().address(), core.nowMs())) {
                joining.granted(ask.ask(), voter);
            }
        }
        if (joining.step(core.contacts(), core.voters(), core.nowMs()) instanceof JoinStep.Begin) {
            begin();
        } else {
            core.waitsFor("asking the voters "
                    + ask.voters().stream().map(VoterAt::nodeId).toList() + ask.why());
        }
        return this;
    }

    private Behavior<Command> onGranted(MembershipProtocol.Granted granted) {
        joining.granted(
                granted.ask(),
                new VoterAt(granted.nodeId(), granted.directoryId(), core.self().address()));
        return step();
    }

    /** A node that was never a full member loses nothing when it begins anew. */
    private boolean leavesStrangers() {
        if (attempts.isAmongStrangers(core.members())) {
            restart("the members that let this node in are not known as nodes of its cluster");
        }
        return ending;
    }

    /** The members downed this incarnation before it was up, and never hear it again. It has served nobody, so no majority is asked. */
    private Behavior<Command> onQuarantined(MembershipProtocol.Quarantined quarantined) {
        if (attempts.isRemovedBy(quarantined.by(), core.members())) {
            restart("the node at " + quarantined.by().address() + " removed this one while it was joining");
        }
        return this;
    }

    private void restart(String reason) {
        if (!ending) {
            ending = true;
            core.context().getLog().warn("{}; restarting", reason);
            core.standing(Standing.ENDING);
            core.context().getSystem().terminate();
        }
    }

    private Behavior<Command> onUp() {
        if (leavesStrangers()) {
            return this;
        }
        core.standing(Standing.UP);
        core.timers().cancel(Membership.TICK);
        recoveredAlone().flatMap(_ -> core.journal()).ifPresent(journal -> journal.peers(core.contacts()));
        core.outcome().entered().complete(null);
        // An answer would let a node join whose id nobody has checked.
        MembershipProtocol.Hello news = new MembershipProtocol.Hello(core.status());
        core.contacts().forEach(address -> core.wire().send(address, news));
        return ActiveMember.create(core, checks());
    }

    private Behavior<Command> refuse(String why) {
        core.outcome().refuse(why);
        return this;
    }
}
