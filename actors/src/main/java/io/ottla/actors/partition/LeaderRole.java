package io.ottla.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.ReceiveBuilder;
import io.ottla.actors.partition.state.TierAlignment;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** What ordinary leaders and the leaders of mirrors share: serving followers and readers, and changing roles. */
abstract class LeaderRole extends OnlineReplica {
    private static final Duration RETRY_AFTER = Duration.ofMillis(250);

    final Leadership leadership;
    private boolean retryScheduled;

    /** Makes the role call {@link LeaderRole#advance}. */
    record Retry() implements Partition.Internal {}

    LeaderRole(ActorContext<Partition.Command> context, Replica replica, ReplicaLog log, Partition.Lead lead) {
        super(context, replica, log);
        this.leadership = new Leadership(context, replica, log, lead);
    }

    /** Starts the role that the metadata asks for, once the log continues tiered storage (safety rule T7). */
    static Behavior<Partition.Command> start(
            ActorContext<Partition.Command> context, Replica replica, ReplicaLog log, Partition.Lead lead) {
        return log.isTiered()
                ? Offline.ifDiskFails(
                        context, replica, log, () -> Rebuilding.beforeLeading(context, replica, log, lead))
                : startAligned(context, replica, log, lead);
    }

    /** Starts the role at once. */
    static Behavior<Partition.Command> startAligned(
            ActorContext<Partition.Command> context, Replica replica, ReplicaLog log, Partition.Lead lead) {
        return Offline.ifDiskFails(
                context,
                replica,
                log,
                () -> lead.mirrored()
                        ? Mirroring.begin(context, replica, log, lead)
                        : new Leading(context, replica, log, lead));
    }

    /** Whether this object also serves the newer leader epoch. */
    abstract boolean continuesInEpochOf(Partition.Lead lead);

    /** The partition's metadata has changed. */
    abstract void decided(Partition.Lead lead);

    /** Continues the work that waits for the high watermark, the metadata or a timer. */
    abstract void advance();

    /** Adds the shared handlers behind those of the role. */
    final ReceiveBuilder<Partition.Command> withLeaderCommands(ReceiveBuilder<Partition.Command> role) {
        return withLogCommands(role.onMessage(ReplicaLog.Forced.class, forced -> step(() -> leadership.forced(forced)))
                .onMessage(Partition.FollowerLeft.class, left -> step(() -> leadership.left(left)))
                .onMessage(Partition.CheckFollowers.class, check -> step(leadership::check))
                .onMessage(Partition.RoomChanged.class, changed -> step(leadership::check))
                .onMessage(Partition.IsrAnswered.class, answered -> step(() -> leadership.answered(answered)))
                .onMessage(Partition.Configure.class, this::onConfigure)
                .onMessage(Retry.class, retry -> step(() -> retryScheduled = false))
                .onMessage(Partition.Lead.class, this::onLead)
                .onMessage(Partition.Follow.class, this::onFollow)
                .onMessage(Partition.StopLeading.class, this::onStopLeading)
                .onMessage(Rebuilding.HandedOver.class, ofAnEarlierRole -> this)
                .onMessage(Rebuilding.Resume.class, ofAnEarlierRole -> this)
                .onMessage(Partition.FromLeader.class, ofAnEarlierRole -> this)
                .onMessage(Partition.FromSource.class, ofAnEarlierRole -> this)
                .onMessage(Partition.Maintain.class, this::onMaintain)
                .onMessage(ReplicaMove.Arrived.class, this::onArrived));
    }

    /** Does the work and then advances. A disk failure takes the replica offline. */
    final Behavior<Partition.Command> step(Runnable work) {
        return guarded(() -> {
            work.run();
            advance();
        });
    }

    final void advanceLater() {
        if (!retryScheduled) {
            retryScheduled = true;
            getContext().scheduleOnce(RETRY_AFTER, getContext().getSelf(), new Retry());
        }
    }

    static AppendReply readOnly(String reason) {
        return new AppendReply.Refused(Errors.POLICY_VIOLATION, reason, List.of(), -1L);
    }

    private Behavior<Partition.Command> onLead(Partition.Lead lead) {
        int epoch = lead.partition().leaderEpoch();
        if (epoch < leadership.leaderEpoch()) {
            return this;
        }
        if (epoch > leadership.leaderEpoch()
                && (!continuesInEpochOf(lead) || log.needToLead(lead) != TierAlignment.Need.NOTHING)) {
            resign(Errors.NOT_LEADER_OR_FOLLOWER);
            return start(getContext(), replica, log, lead);
        }
        return step(() -> {
            leadership.decided(lead.partition());
            decided(lead);
        });
    }

    /** A pointer that the log does not continue comes with a newer leader epoch, whose role follows. */
    private Behavior<Partition.Command> onConfigure(Partition.Configure configure) {
        log.configure(configure.settings());
        return TierAlignment.ofLeader(log.view(), log.tier(), List.of()) == TierAlignment.Need.NOTHING
                ? step(leadership::configured)
                : stepDown();
    }

    private Behavior<Partition.Command> onFollow(Partition.Follow follow) {
        return follow.partition().leaderEpoch() <= leadership.leaderEpoch()
                ? this
                : stepDown().onFollow(follow);
    }

    private Behavior<Partition.Command> onStopLeading(Partition.StopLeading stop) {
        return stop.leaderEpoch() < leadership.leaderEpoch() ? this : stepDown();
    }

    private Following stepDown() {
        Following following = new Following(getContext(), replica, log, leadership.leaderEpoch());
        resign(Errors.NOT_LEADER_OR_FOLLOWER);
        return following;
    }

    private Behavior<Partition.Command> onMaintain(Partition.Maintain maintain) {
        return guarded(() -> {
            if (log.maintain(maintain.nowMs())) {
                leadership.progressed();
            }
            log.forceIfDue(getContext());
            replica.handle().forgetFinishedWaiters();
        });
    }

    private Behavior<Partition.Command> onArrived(ReplicaMove.Arrived arrived) {
        return step(() -> {
            if (log.arrived(arrived)) {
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
