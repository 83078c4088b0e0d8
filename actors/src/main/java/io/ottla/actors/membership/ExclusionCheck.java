package io.ottla.actors.membership;

import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.membership.state.Exclusion;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.QuarantinedPeers;
import io.ottla.actors.membership.state.Standing;
import java.util.List;
import java.util.Optional;

/**
 * Detects that this node was removed from the cluster without notice (safety rule M4). If a majority of the voters is
 * in a cluster without it, or if only its return makes a majority, the actor system terminates and the node restarts as a new
 * incarnation.
 */
final class ExclusionCheck {
    private static final long ASK_FOR_MS = 10_000;

    private final MembershipCore core;
    private final QuarantinedPeers quarantinedPeers = new QuarantinedPeers();
    private Optional<Exclusion> exclusion = Optional.empty();
    private long sinceMs;
    private boolean ending;

    ExclusionCheck(MembershipCore core) {
        this.core = core;
    }

    boolean isOpen() {
        return exclusion.isPresent();
    }

    /** Something speaks for it. */
    void begin() {
        if (exclusion.isEmpty()) {
            sinceMs = core.nowMs();
            exclusion = core.voters().map(Exclusion::new);
            look();
        }
    }

    /** An incarnation of another node has quarantined this one: neither hears the other any more. */
    void quarantinedBy(MemberAt incarnation) {
        begin();
        recordQuarantine(incarnation);
        exclusion.ifPresent(open -> {
            open.quarantinedBy(incarnation.address());
            endIfCertain(open);
        });
    }

    /**
     * From now on this node takes nothing from this incarnation, or it takes nothing from this node. Alone that is no reason to end: the next
     * incarnation may be here already.
     */
    void recordQuarantine(MemberAt incarnation) {
        quarantinedPeers.add(incarnation);
    }

    /** This incarnation leaves in order. */
    void takesLeave(MemberAt incarnation) {
        quarantinedPeers.takesLeave(incarnation);
    }

    /** These are members now. */
    void members(List<MemberAt> members) {
        quarantinedPeers.heard(members);
    }

    /** Somebody told where it stands. */
    void heard(NodeStatus status) {
        quarantinedPeers.heard(List.of(new MemberAt(status.address(), status.uid())));
        boolean sameCluster = status.clusterId().equals(core.belonging().map(MembershipSettings.Belonging::clusterId));
        if (!sameCluster) {
            return;
        }
        boolean withoutMe = status.isUpWithout(core.self());
        if (withoutMe) {
            begin();
        }
        exclusion.ifPresent(open -> status.voters().or(core::voters).ifPresent(voters -> {
            open.said(status.nodeId(), status.directoryId(), withoutMe, voters, core.nowMs());
            endIfCertain(open);
        }));
    }

    /** Asks the voters, for a while. */
    void look() {
        exclusion.ifPresent(open -> {
            if (core.nowMs() - sinceMs > ASK_FOR_MS) {
                exclusion = Optional.empty();
                if (!ending && open.blocksMajority(core.nowMs(), quarantinedPeers, core.directoryId())) {
                    end();
                }
                return;
            }
            for (VoterAt voter : open.voters()) {
                if (!voter.is(core.nodeId(), core.directoryId())) {
                    core.send(voter, new MembershipProtocol.Hello(core.status()));
                }
            }
        });
    }

    private void endIfCertain(Exclusion open) {
        if (!ending && open.isCertain(core.nowMs(), quarantinedPeers)) {
            end();
        }
    }

    private void end() {
        ending = true;
        core.context()
                .getLog()
                .error("this node was removed from the cluster; restarting to rejoin as a new incarnation");
        core.standing(Standing.ENDING);
        core.context().getSystem().terminate();
    }
}
