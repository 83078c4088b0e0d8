package io.ottla.actors.membership;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.membership.MembershipProtocol.Command;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.remote.NodeAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The behaviour of a full cluster member: admits nodes, downs dead members (M3, M5) and detects its own removal (M4).
 */
final class ActiveMember extends MembershipBehavior {
    private static final Duration VIEW_LAG = Duration.ofMillis(50);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
    static final Duration LOOK_FOR_STRANGERS = Duration.ofSeconds(5);

    private final Admissions admissions;
    private final Downing downing;
    private final ExclusionCheck exclusionCheck;
    private final Watches watches;
    private Set<NodeAddress> others = Set.of();
    private boolean looking;

    /** Whether the others could not be written down, as on a full disk. */
    private boolean unsaved;

    private ActiveMember(MembershipCore core, Checks checks) {
        super(core, checks);
        admissions = new Admissions(core);
        exclusionCheck = new ExclusionCheck(core);
        downing = new Downing(core, exclusionCheck::recordQuarantine);
        watches = new Watches(core);
    }

    static Behavior<Command> create(MembershipCore core, Checks checks) {
        ActiveMember state = new ActiveMember(core, checks);
        core.timers()
                .startTimerWithFixedDelay("strangers", new MembershipProtocol.LookForStrangers(), LOOK_FOR_STRANGERS);
        state.onClusterChanged();
        return state;
    }

    @Override
    public Receive<Command> createReceive() {
        return answering()
                .onMessage(MembershipProtocol.ClusterChanged.class, changed -> onClusterChanged())
                .onMessage(MembershipProtocol.Expelled.class, expelled -> {
                    onExpelled(expelled.member());
                    return onClusterChanged();
                })
                .onMessage(MembershipProtocol.TakesLeave.class, leaver -> {
                    exclusionCheck.takesLeave(leaver.member());
                    return onClusterChanged();
                })
                .onMessage(MembershipProtocol.Tick.class, tick -> onTick())
                .onMessage(MembershipProtocol.AskAdmission.class, asked -> {
                    downing.joinerHeard();
                    admissions.asked(asked);
                    return this;
                })
                .onMessage(MembershipProtocol.BrokerConnectionLost.class, lost -> {
                    downing.connectionLost(lost.brokerId());
                    return this;
                })
                .onMessage(MembershipProtocol.WatchEnded.class, ended -> {
                    watches.ended(ended.member());
                    downing.connectionLost(ended.member().address());
                    return lookAgain();
                })
                .onMessage(MembershipProtocol.GoneProbed.class, probed -> {
                    downing.probed(probed);
                    return lookAgain();
                })
                .onMessage(MembershipProtocol.Checked.class, checked -> {
                    downing.checked(checked);
                    return this;
                })
                .onMessage(MembershipProtocol.Quarantined.class, quarantined -> {
                    exclusionCheck.quarantinedBy(quarantined.by());
                    return lookAgain();
                })
                .onMessage(MembershipProtocol.LookForStrangers.class, look -> onLookForStrangers())
                .onMessage(MembershipProtocol.Probed.class, this::onProbed)
                .onMessage(MembershipProtocol.MembersSaved.class, saved -> {
                    unsaved = false;
                    return this;
                })
                .onMessage(MembershipProtocol.MembersNotSaved.class, this::onMembersNotSaved)
                .onAnyMessage(other -> this)
                .build();
    }

    /** A node that is kept out gets no answer, because it would join through the answer if the refusal were lost. */
    @Override
    Behavior<Command> onHello(NodeStatus from) {
        return admissions.isKeptOut(from) ? onStatus(from) : super.onHello(from);
    }

    @Override
    Behavior<Command> onStatus(NodeStatus from) {
        if (core.gate().isForeign(from.clusterId())) {
            return this;
        }
        if (from.standing() == Standing.JOINING) {
            downing.joinerHeard();
        }
        admissions.heard(from);
        exclusionCheck.heard(from);
        return exclusionCheck.isOpen() ? lookAgain() : this;
    }

    private void onExpelled(MemberAt member) {
        // Last of all a node hears that it was removed itself, and then that all were: nobody has downed these.
        if (!member.equals(core.self()) && !core.cluster().isTerminated()) {
            downing.expelled(member);
        }
    }

    private Behavior<Command> onClusterChanged() {
        look();
        // Akka's view of the cluster may lag behind the event that told of the change, and nobody else tells of it.
        core.timers().startSingleTimer("view-lag", new MembershipProtocol.Tick(), VIEW_LAG);
        startLooking();
        return this;
    }

    private void look() {
        List<MemberAt> members = core.members();
        watches.watch(members);
        exclusionCheck.members(members);
        Set<NodeAddress> now = new HashSet<>();
        members.forEach(member -> now.add(member.address()));
        now.remove(core.self().address());
        if (!now.equals(others)) {
            others = now;
            core.journal().ifPresent(journal -> journal.peers(now));
            remember(now);
        }
        downing.look();
        exclusionCheck.look();
    }

    /** Nodes that ought to be members and are not: either they are down, or there are two memberships, and one has to end. */
    private Behavior<Command> onLookForStrangers() {
        Set<NodeAddress> strangers = new HashSet<>(core.contacts());
        strangers.removeAll(others);
        strangers.forEach(core::greet);
        if (unsaved) {
            remember(others);
        }
        // What a change was told too early for, and no later change told again, is seen now.
        look();
        return lookAgain();
    }

    private Behavior<Command> onProbed(MembershipProtocol.Probed probed) {
        core.probed(probed);
        return this;
    }

    /** For the next start; the last member of a cluster remembers those that it was with. */
    private void remember(Set<NodeAddress> addresses) {
        if (!addresses.isEmpty()) {
            core.onDisk(
                    () -> core.files().saveMembers(List.copyOf(addresses)),
                    new MembershipProtocol.MembersSaved(),
                    MembershipProtocol.MembersNotSaved::new);
        }
    }

    /** Only the next start would need it: the node is a member as before, and tries again when it looks for strangers. */
    private Behavior<Command> onMembersNotSaved(MembershipProtocol.MembersNotSaved failed) {
        if (!unsaved) {
            unsaved = true;
            core.context()
                    .getLog()
                    .warn("cannot save the addresses of the other members: {}", core.cannotWrite(failed.cause()));
        }
        return this;
    }

    /** While something is amiss, and only then, time matters. */
    private Behavior<Command> lookAgain() {
        boolean amiss = downing.isBusy() || exclusionCheck.isOpen() || watches.isBusy();
        if (amiss && !looking) {
            startLooking();
        }
        return this;
    }

    /** From now on, in place of what was set before. */
    private void startLooking() {
        looking = true;
        core.timers().startSingleTimer(Membership.TICK, new MembershipProtocol.Tick(), LOOK_AGAIN);
    }

    private Behavior<Command> onTick() {
        looking = false;
        look();
        return lookAgain();
    }
}
