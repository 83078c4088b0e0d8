package io.ottla.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.ReceiveBuilder;
import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.actors.reply.Stages;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * A replica that aligns its log with tiered storage before it leads or follows. Readers see a follower meanwhile, and writers are
 * refused. {@link TierAlignment} makes the decisions.
 */
final class Rebuilding extends OnlineReplica {
    private static final long PATIENCE_MS = 30_000;

    /** A follower that may as well copy from its leader waits less long for the store. */
    private static final long SHORTCUT_PATIENCE_MS = 10_000;

    /** The leader has not shown a need to rebuild. */
    static final long UNTOLD = -1;

    private final Partition.Command role;
    private final int leaderEpoch;
    private final long toldLeast;
    private @Nullable CompletableFuture<Answer> request;
    private boolean pausing;

    /** What the store has told. The difference is null unless the log was compared. */
    record Answer(Handover handover, @Nullable OptionalLong difference) {}

    /** The store has answered a request, or has failed to. */
    record HandedOver(
            CompletableFuture<Answer> request,
            int history,
            @Nullable Throwable failure) implements Partition.Internal {}

    /** The pause after a failure is over. */
    record Resume(Rebuilding paused) implements Partition.Internal {}

    private Rebuilding(
            ActorContext<Partition.Command> context,
            Replica replica,
            ReplicaLog log,
            Partition.Command role,
            int leaderEpoch,
            long toldLeast) {
        super(context, replica, log);
        this.role = role;
        this.leaderEpoch = leaderEpoch;
        this.toldLeast = toldLeast;
    }

    /** Leads as soon as the log continues the store. */
    static Behavior<Partition.Command> beforeLeading(
            ActorContext<Partition.Command> context, Replica replica, ReplicaLog log, Partition.Lead lead) {
        return new Rebuilding(context, replica, log, lead, lead.partition().leaderEpoch(), UNTOLD).proceed();
    }

    /**
     * Follows as soon as the log can.
     *
     * @param toldLeast the lowest offset at which the leader's answer lets the log go on, or {@link #UNTOLD}
     */
    static Behavior<Partition.Command> beforeFollowing(
            ActorContext<Partition.Command> context,
            Replica replica,
            ReplicaLog log,
            Partition.Follow follow,
            long toldLeast) {
        return new Rebuilding(context, replica, log, follow, follow.partition().leaderEpoch(), toldLeast).proceed();
    }

    @Override
    public Receive<Partition.Command> createReceive() {
        ReceiveBuilder<Partition.Command> own = newReceiveBuilder()
                .onMessage(HandedOver.class, this::onHandedOver)
                .onMessage(Resume.class, resume -> resume.paused() == this ? afterPause() : this)
                .onMessage(Partition.Lead.class, lead -> onRole(lead.partition(), idle -> idle.onLead(lead)))
                .onMessage(Partition.Follow.class, next -> onRole(next.partition(), idle -> idle.onFollow(next)))
                .onMessage(Partition.StopLeading.class, this::onStopLeading)
                .onMessage(Partition.Configure.class, this::onConfigure)
                .onMessage(Partition.Maintain.class, maintain -> change(() -> log.maintain(maintain.nowMs())))
                .onMessage(ReplicaMove.Arrived.class, arrived -> change(() -> log.arrived(arrived)))
                .onMessage(ReplicaLog.Forced.class, forced -> change(() -> log.forced(forced)));
        return offlineOnFailure(withLogCommands(own).onAnyMessage(this::refuseAsFollower));
    }

    private Need need() {
        TierPointer tier = log.tier();
        if (role instanceof Partition.Lead lead) {
            return log.needToLead(lead);
        }
        Need need = log.needToFollow();
        boolean told = toldLeast != UNTOLD && tier.hasRecords() && toldLeast <= tier.end();
        return told && (need == Need.NOTHING || need == Need.SHORTCUT) ? Need.REBUILD : need;
    }

    private Behavior<Partition.Command> proceed() {
        Need need = need();
        if (need == Need.RESTART) {
            log.restartAt(log.tier().start());
        }
        if (need == Need.NOTHING || need == Need.RESTART) {
            return aligned();
        }
        publish();
        if (need != Need.WAIT && request == null && !pausing) {
            ask(need);
        }
        return this;
    }

    private void ask(Need need) {
        TierPointer tier = log.tier();
        Tiering tiering = replica.replication().tiering();
        long least = toldLeast == UNTOLD || tiering.skipsToTail() ? tier.end() : toldLeast;
        CompletableFuture<Handover> handover = tiering.handover(replica.handle().id(), tier, least);
        CompletableFuture<OptionalLong> difference = need == Need.COMPARE
                ? tiering.firstDifference(tier, log.view())
                : CompletableFuture.completedFuture(OptionalLong.empty());
        CompletableFuture<Answer> asked = handover.thenCombine(
                        difference, (loaded, found) -> new Answer(loaded, need == Need.COMPARE ? found : null))
                .orTimeout(need == Need.SHORTCUT ? SHORTCUT_PATIENCE_MS : PATIENCE_MS, TimeUnit.MILLISECONDS);
        var unused = asked.whenComplete((answer, failure) -> {
            handover.cancel(false);
            difference.cancel(false);
        });
        request = asked;
        getContext().pipeToSelf(asked, (answer, failure) -> new HandedOver(asked, tier.history(), failure));
    }

    private Behavior<Partition.Command> onHandedOver(HandedOver answer) {
        if (answer.request() != request) {
            return this;
        }
        request = null;
        Throwable failure = answer.failure();
        if (failure != null) {
            return need() == Need.SHORTCUT ? takeRole() : pause(reason(failure));
        }
        Handover handover = answer.request().join().handover();
        TierPointer tier = log.tier();
        OptionalLong difference = answer.request().join().difference();
        if (difference != null && answer.history() == tier.history()) {
            log.compared(difference);
        }
        Need need = need();
        boolean leads = role instanceof Partition.Lead;
        if (need == Need.NOTHING
                || need == Need.WAIT
                || need == Need.COMPARE
                || answer.history() != tier.history()
                || !tier.hasRecords()
                || (leads && handover.offset() != tier.end())) {
            return proceed();
        }
        if (need != Need.MARKERS) {
            rebuild(handover, leads);
        }
        boolean ended = !(role instanceof Partition.Lead lead) || log.endTieredTransactions(lead, handover);
        return ended ? aligned() : pause(WorkWatch.DISK_FULL);
    }

    private void rebuild(Handover handover, boolean leads) {
        long endBefore = log.view().logEndOffset();
        log.rebuild(handover, leads);
        getContext()
                .getLog()
                .atLevel(leads && endBefore > 0 ? Level.WARN : Level.INFO)
                .log(
                        "{}: rebuilt the log from tiered storage: end offset was {}, is now {}",
                        replica.handle().id(),
                        endBefore,
                        handover.offset());
    }

    private static String reason(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        return cause instanceof TimeoutException ? "the store does not answer" : String.valueOf(cause.getMessage());
    }

    private Behavior<Partition.Command> pause(String reason) {
        String waiting = role instanceof Partition.Lead ? "cannot lead" : "cannot follow";
        replica.handle().work().rebuild().failed(waiting + " until its log continues tiered storage: " + reason);
        pausing = true;
        publish();
        getContext()
                .scheduleOnce(
                        Duration.ofMillis(replica.wanted().nextRebuildPauseMs()),
                        getContext().getSelf(),
                        new Resume(this));
        return this;
    }

    /** A follower asks its leader again, whose answer may be another by now. */
    private Behavior<Partition.Command> afterPause() {
        pausing = false;
        Need own = role instanceof Partition.Follow ? log.needToFollow() : Need.WAIT;
        return own == Need.NOTHING || own == Need.SHORTCUT ? takeRole() : proceed();
    }

    private Behavior<Partition.Command> aligned() {
        replica.handle().work().rebuild().succeeded();
        replica.wanted().rebuilt();
        return takeRole();
    }

    private Behavior<Partition.Command> takeRole() {
        giveUpRequest();
        log.forceIfDue(getContext());
        if (role instanceof Partition.Lead lead) {
            log.commitTiered();
            return LeaderRole.startAligned(getContext(), replica, log, lead);
        }
        return new Following(getContext(), replica, log, leaderEpoch).fetchFrom((Partition.Follow) role);
    }

    /** A newer role in the same epoch replaces this one too: it may have other replicas in sync. */
    private Behavior<Partition.Command> onRole(
            PartitionImage partition, Function<Following, Behavior<Partition.Command>> begin) {
        if (partition.leaderEpoch() < leaderEpoch) {
            return this;
        }
        giveUpRequest();
        return begin.apply(new Following(getContext(), replica, log, leaderEpoch - 1));
    }

    private Behavior<Partition.Command> onStopLeading(Partition.StopLeading stop) {
        if (!(role instanceof Partition.Lead) || stop.leaderEpoch() < leaderEpoch) {
            return this;
        }
        giveUpRequest();
        return new Following(getContext(), replica, log, leaderEpoch);
    }

    private Behavior<Partition.Command> onConfigure(Partition.Configure configure) {
        log.configure(configure.settings());
        return proceed();
    }

    private Behavior<Partition.Command> change(Runnable work) {
        return guarded(() -> {
            work.run();
            publish();
        });
    }

    private void giveUpRequest() {
        CompletableFuture<Answer> asked = request;
        request = null;
        if (asked != null) {
            asked.cancel(false);
        }
    }

    @Override
    void resign(Errors why) {
        giveUpRequest();
    }

    /** A future leader shows the epoch before its own, so that its followers wait and are not refused. */
    @Override
    void publish() {
        LogView view = log.view();
        int shown = role instanceof Partition.Lead ? leaderEpoch - 1 : leaderEpoch;
        replica.publish(PartitionView.Role.FOLLOWING, shown, view, view.logEndOffset());
    }
}
