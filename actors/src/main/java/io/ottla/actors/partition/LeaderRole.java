package io.ottla.actors.partition;

import io.ottla.actors.partition.state.TierAlignment;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** What ordinary leaders and the leaders of mirrors share: serving followers and readers, and changing roles. */
abstract class LeaderRole extends OnlineReplica {
    private static final long RETRY_AFTER_MS = 250;

    final Leadership leadership;
    private boolean retryScheduled;

    /** Makes the role call {@link LeaderRole#advance}. */
    record Retry() implements Partition.Internal {}

    LeaderRole(Replica replica, ReplicaLog log, Partition.Lead lead) {
        super(replica, log);
        this.leadership = new Leadership(replica, log, lead);
    }

    /** Starts the role that the metadata asks for, once the log continues tiered storage (safety rule T7). */
    static Role start(Replica replica, ReplicaLog log, Partition.Lead lead) {
        return log.isTiered() || log.load().isPresent()
                ? Offline.ifDiskFails(replica, log, () -> Rebuilding.beforeLeading(replica, log, lead))
                : startAligned(replica, log, lead);
    }

    /** Starts the role at once. */
    static Role startAligned(Replica replica, ReplicaLog log, Partition.Lead lead) {
        return Offline.ifDiskFails(
                replica,
                log,
                () -> lead.mirrored() ? Mirroring.begin(replica, log, lead) : new Leading(replica, log, lead));
    }

    /** Whether this object also serves the newer leader epoch. */
    abstract boolean continuesInEpochOf(Partition.Lead lead);

    /** The partition's metadata has changed. */
    abstract void decided(Partition.Lead lead);

    /** Continues the work that waits for the high watermark, the metadata or a timer. */
    abstract void advance();

    /** Carries out the commands that all leaders share. */
    final Role onLeaderCommand(Partition.Command command) {
        return switch (command) {
            case Flushes.Forced forced -> step(() -> leadership.forced(forced));
            case Partition.FollowerLeft left -> step(() -> leadership.left(left));
            case Partition.CheckFollowers _, Partition.RoomChanged _ -> step(leadership::check);
            case Partition.IsrAnswered answered -> step(() -> leadership.answered(answered));
            case Partition.Configure configure -> onConfigure(configure);
            case Retry _ -> step(this::retry);
            case Partition.Lead lead -> onLead(lead);
            case Partition.Follow follow -> onFollow(follow);
            case Partition.StopLeading stop -> onStopLeading(stop);
            case Partition.Maintain maintain -> onMaintain(maintain);
            case ReplicaMove.Arrived arrived -> onArrived(arrived);
            default -> onLogCommand(command);
        };
    }

    /** Refuses any other command: it was meant for an earlier role, or is a write to a mirror. */
    @Override
    final Role onOther(Partition.Command command) {
        ErrorReplies.refuse(command, Errors.POLICY_VIOLATION);
        return this;
    }

    /** Does the work and then advances. A disk failure takes the replica offline. */
    final Role step(Runnable work) {
        return guarded(() -> {
            work.run();
            advance();
            watchOutsiders();
        });
    }

    /**
     * Sets a timer while the high watermark waits for a follower outside the ISR, or a refused proposal is paused. If that follower hangs,
     * nothing else ends the wait, because blocked producers send nothing more.
     */
    final void watchOutsiders() {
        if (leadership.awaitsOutsider()) {
            advanceLater();
        }
    }

    private void retry() {
        retryScheduled = false;
        leadership.elapsed();
    }

    final void advanceLater() {
        if (!retryScheduled) {
            retryScheduled = true;
            replica.host().tellAfter(RETRY_AFTER_MS, new Retry());
        }
    }

    static AppendReply readOnly(String reason) {
        return new AppendReply.Refused(Errors.POLICY_VIOLATION, reason, List.of(), -1L);
    }

    private Role onLead(Partition.Lead lead) {
        int epoch = lead.partition().leaderEpoch();
        if (epoch < leadership.leaderEpoch()) {
            return this;
        }
        if (epoch > leadership.leaderEpoch()
                && (!continuesInEpochOf(lead)
                        || log.tiered().dueLoad(lead).isPresent()
                        || log.tiered().needToLead(lead) != TierAlignment.Need.NOTHING)) {
            resign(Errors.NOT_LEADER_OR_FOLLOWER);
            return start(replica, log, lead);
        }
        return step(() -> {
            leadership.decided(lead.partition());
            decided(lead);
        });
    }

    /**
     * Steps down if the log does not continue the new tier pointer. Such a pointer comes with a newer leader epoch, whose role arrives
     * next.
     */
    private Role onConfigure(Partition.Configure configure) {
        log.configure(configure.settings());
        return TierAlignment.ofLeader(log.view(), log.tier(), List.of()) == TierAlignment.Need.NOTHING
                ? step(leadership::configured)
                : stepDown();
    }

    private Role onFollow(Partition.Follow follow) {
        return follow.partition().leaderEpoch() <= leadership.leaderEpoch()
                ? this
                : stepDown().onFollow(follow);
    }

    private Role onStopLeading(Partition.StopLeading stop) {
        return stop.leaderEpoch() < leadership.leaderEpoch() ? this : stepDown();
    }

    private Following stepDown() {
        Following following = new Following(replica, log, leadership.leaderEpoch());
        resign(Errors.NOT_LEADER_OR_FOLLOWER);
        return following;
    }

    private Role onMaintain(Partition.Maintain maintain) {
        return guarded(() -> {
            if (log.maintain(maintain.nowMs())) {
                leadership.progressed();
            }
            log.flushes().startIfDue();
            replica.handle().forgetFinishedWaiters();
        });
    }

    private Role onArrived(ReplicaMove.Arrived arrived) {
        return step(() -> {
            if (log.relocation().arrived(arrived)) {
                leadership.logChanged();
                leadership.check();
            }
        });
    }

    @Override
    final void publish() {
        leadership.progressed();
    }
}
