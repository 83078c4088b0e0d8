package io.ottla.actors.membership;

import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.ottla.actors.membership.state.DowningPatience.Waiting;
import io.ottla.actors.membership.state.MemberAt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds out from Akka's view of the cluster what waits for a silent member. Part of {@link Downing}. */
final class Dependants {
    /** A node that wants to join greets five times a second. */
    private static final long JOINER_FRESH_MS = 2_000;

    private final MembershipCore core;
    private OptionalLong joinerHeardMs = OptionalLong.empty();

    Dependants(MembershipCore core) {
        this.core = core;
    }

    /** A node asks to get in. Akka does not list it while its former incarnation is still a member. */
    void joinerHeard() {
        joinerHeardMs = OptionalLong.of(core.nowMs());
    }

    /** The member that runs the controller. */
    Optional<Member> controller() {
        return members().stream().filter(Wire::hasBroker).min(Member.ageOrdering());
    }

    /** The most urgent thing that waits for this member. */
    Waiting of(MemberAt subject) {
        List<Member> members = members();
        Optional<Member> oldest = controller();
        if (oldest.filter(member -> is(member, subject)).isPresent()) {
            return Waiting.CONTROLLER;
        }
        if (oldest.filter(member -> isLeaving(member) || member.status().equals(MemberStatus.down()))
                .isPresent()) {
            return Waiting.NEXT_CONTROLLER;
        }
        return joinerWaits() || members.stream().anyMatch(member -> !is(member, subject) && isChanging(member))
                ? Waiting.OTHER_NODE
                : Waiting.NOTHING;
    }

    /** Whether a join, a leave or the controller's hand-over waits until all members reach each other. */
    boolean waitForConvergence() {
        return joinerWaits()
                || members().stream().anyMatch(Dependants::isChanging)
                || controller()
                        .filter(member -> member.status().equals(MemberStatus.down()))
                        .isPresent();
    }

    private boolean joinerWaits() {
        return joinerHeardMs.stream().anyMatch(heardMs -> core.nowMs() - heardMs < JOINER_FRESH_MS);
    }

    /**
     * Whether this member is still starting. A fenced broker has served, unless it runs the controller: a silent controller
     * cannot fence itself.
     */
    boolean isStarting(MemberAt subject) {
        boolean controller = of(subject) == Waiting.CONTROLLER;
        return members().stream().anyMatch(member -> is(member, subject) && isJoining(member))
                || core.directory().brokers().stream()
                        .noneMatch(
                                broker -> broker.control().equals(subject.address()) && (broker.live() || !controller));
    }

    /** The members as Akka knows them now. */
    List<Member> members() {
        List<Member> members = new ArrayList<>();
        core.cluster().state().getMembers().forEach(members::add);
        return members;
    }

    static boolean is(Member member, MemberAt subject) {
        return Wire.member(member.uniqueAddress()).equals(subject);
    }

    private static boolean isChanging(Member member) {
        return isJoining(member) || isLeaving(member);
    }

    private static boolean isJoining(Member member) {
        return member.status().equals(MemberStatus.joining()) || member.status().equals(MemberStatus.weaklyUp());
    }

    private static boolean isLeaving(Member member) {
        return member.status().equals(MemberStatus.leaving()) || member.status().equals(MemberStatus.exiting());
    }
}
