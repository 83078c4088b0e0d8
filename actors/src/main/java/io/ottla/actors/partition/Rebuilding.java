package io.ottla.actors.partition;

import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.actors.reply.Stages;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A replica that aligns its log with tiered storage before it leads or follows, or loads a backup before it leads. Readers see a follower meanwhile, and writers are
 * refused. {@link TierAlignment} makes the decisions.
 */
final class Rebuilding extends OnlineReplica {
    private static final Logger LOG = LoggerFactory.getLogger(Rebuilding.class);

    private static final long STORE_TIMEOUT_MS = 30_000;

    /** A shorter time-out for a follower that can copy from its leader instead of the store. */
    private static final long SHORTCUT_TIMEOUT_MS = 10_000;

    /** The value of {@code toldLeast} when no response of the leader has shown a need to rebuild. */
    static final long UNTOLD = -1;

    private final Partition.Command role;
    private final int leaderEpoch;
    private final long toldLeast;
    private @Nullable CompletableFuture<?> request;
    private int requests;
    private boolean pausing;

    /** Whether the backup is known to continue the log. */
    private boolean continued;

    /** The store's answer. {@code difference} is null unless the log was compared with the store. */
    record Answer(Handover handover, @Nullable OptionalLong difference) {}

    /** The store has answered a request, or has failed to. */
    record HandedOver(
            CompletableFuture<Answer> request,
            int history,
            @Nullable Throwable failure) implements Partition.Internal {}

    /** The store has answered a request for batches of a backup, or has failed to. */
    record LoadAnswered(
            CompletableFuture<Optional<Tiering.Loaded>> request,
            @Nullable Throwable failure) implements Partition.Internal {}

    /** The request to the store with this number has timed out. */
    record Overdue(Rebuilding asker, int request) implements Partition.Internal {}

    /** The pause after a failure is over. */
    record Resume(Rebuilding paused) implements Partition.Internal {}

    private Rebuilding(Replica replica, ReplicaLog log, Partition.Command role, int leaderEpoch, long toldLeast) {
        super(replica, log);
        this.role = role;
        this.leaderEpoch = leaderEpoch;
        this.toldLeast = toldLeast;
    }

    /** Leads as soon as the log continues the store. */
    static Role beforeLeading(Replica replica, ReplicaLog log, Partition.Lead lead) {
        return new Rebuilding(replica, log, lead, lead.partition().leaderEpoch(), UNTOLD).proceed();
    }

    /**
     * Follows as soon as the log can.
     *
     * @param toldLeast the lowest offset at which the log may continue according to the leader's response, or {@link #UNTOLD}
     */
    static Role beforeFollowing(Replica replica, ReplicaLog log, Partition.Follow follow, long toldLeast) {
        return new Rebuilding(replica, log, follow, follow.partition().leaderEpoch(), toldLeast).proceed();
    }

    @Override
    Role handle(Partition.Command command) {
        return switch (command) {
            case HandedOver answer -> onHandedOver(answer);
            case LoadAnswered answer -> onLoadAnswered(answer);
            case Overdue overdue -> onOverdue(overdue);
            case Resume resume -> resume.paused() == this ? afterPause() : this;
            case Partition.Lead lead -> onRole(lead.partition(), idle -> idle.onLead(lead));
            case Partition.Follow follow -> onRole(follow.partition(), idle -> idle.onFollow(follow));
            case Partition.StopLeading stop -> onStopLeading(stop);
            case Partition.Configure configure -> onConfigure(configure);
            case Partition.Maintain maintain -> change(() -> log.maintain(maintain.nowMs()));
            case ReplicaMove.Arrived arrived -> change(() -> log.relocation().arrived(arrived));
            case Flushes.Forced forced -> change(() -> log.flushes().ended(forced));
            default -> onLogCommand(command);
        };
    }

    private Need need() {
        TierPointer tier = log.tier();
        if (role instanceof Partition.Lead lead) {
            return log.tiered().needToLead(lead);
        }
        Need need = log.tiered().needToFollow();
        boolean told = toldLeast != UNTOLD && tier.hasRecords() && toldLeast <= tier.end();
        return told && (need == Need.NOTHING || need == Need.SHORTCUT) ? Need.REBUILD : need;
    }

    private Optional<TierPointer> dueLoad() {
        return role instanceof Partition.Lead lead ? log.tiered().dueLoad(lead) : Optional.empty();
    }

    private Role proceed() {
        dueLoad()
                .filter(load -> !continued && log.view().logEndOffset() < load.next())
                .ifPresent(log.tiered()::beginLoad);
        Optional<TierPointer> load = dueLoad();
        if (load.isPresent()) {
            publish();
            if (request == null && !pausing) {
                askFor(load.get());
            }
            return this;
        }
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
                difference, (loaded, found) -> new Answer(loaded, need == Need.COMPARE ? found : null));
        request = asked;
        replica.host()
                .tellAfter(
                        need == Need.SHORTCUT ? SHORTCUT_TIMEOUT_MS : STORE_TIMEOUT_MS, new Overdue(this, ++requests));
        var _ = asked.whenComplete((answer, failure) -> {
            handover.cancel(false);
            difference.cancel(false);
            replica.host().tell(new HandedOver(asked, tier.history(), failure));
        });
    }

    private void askFor(TierPointer load) {
        CompletableFuture<Optional<Tiering.Loaded>> asked = replica.replication()
                .tiering()
                .load(
                        load,
                        log.view().logEndOffset(),
                        continued ? Tiering.Tail.NONE : log.tiered().tailBelow(load.end()));
        request = asked;
        var _ = asked.whenComplete((answer, failure) -> replica.host().tell(new LoadAnswered(asked, failure)));
    }

    @SuppressWarnings("ReferenceEquality") // only the request under way counts
    private Role onLoadAnswered(LoadAnswered answer) {
        if (answer.request() != request) {
            return this;
        }
        request = null;
        Optional<TierPointer> load = dueLoad();
        Throwable failure = answer.failure();
        if (failure == null && answer.request().join().isEmpty()) {
            load.ifPresent(log.tiered()::giveUp);
            return proceed();
        }
        continued |= failure == null;
        if (failure == null && load.filter(log.tiered()::restartIfCompacted).isPresent()) {
            return proceed();
        }
        Optional<String> fault = failure != null
                ? Optional.of(String.valueOf(Stages.unwrap(failure).getMessage()))
                : load.flatMap(due -> log.tiered()
                        .load(
                                (Partition.Lead) role,
                                due,
                                answer.request().join().orElseThrow()));
        log.flushes().startIfDue();
        if (fault.isPresent()) {
            return pause(fault.get());
        }
        replica.handle().work().rebuild().succeeded();
        replica.wanted().rebuilt();
        return proceed();
    }

    private Role onOverdue(Overdue overdue) {
        if (request != null && overdue.asker() == this && overdue.request() == requests) {
            request.completeExceptionally(new TimeoutException("the store does not answer"));
        }
        return this;
    }

    @SuppressWarnings("ReferenceEquality") // only the request under way counts
    private Role onHandedOver(HandedOver answer) {
        if (answer.request() != request) {
            return this;
        }
        request = null;
        Throwable failure = answer.failure();
        if (failure != null) {
            return need() == Need.SHORTCUT
                    ? takeRole()
                    : pause(String.valueOf(Stages.unwrap(failure).getMessage()));
        }
        Handover handover = answer.request().join().handover();
        TierPointer tier = log.tier();
        OptionalLong difference = answer.request().join().difference();
        if (difference != null && answer.history() == tier.history()) {
            log.tiered().compared(difference);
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
        if (need != Need.MARKERS
                || (role instanceof Partition.Lead next && log.tiered().contradicts(next, handover))) {
            rebuild(handover, leads);
        }
        boolean ended = !(role instanceof Partition.Lead lead) || log.tiered().endTransactions(lead, handover);
        return ended ? aligned() : pause(WorkWatch.DISK_FULL);
    }

    private void rebuild(Handover handover, boolean leads) {
        long endBefore = log.view().logEndOffset();
        log.tiered().rebuild(handover, leads);
        LOG.atLevel(leads && endBefore > 0 ? Level.WARN : Level.INFO)
                .log(
                        "{}: rebuilt the log from tiered storage: end offset was {}, is now {}",
                        replica.handle().id(),
                        endBefore,
                        handover.offset());
    }

    private Role pause(String reason) {
        String waiting = role instanceof Partition.Lead ? "cannot lead" : "cannot follow";
        String until = log.load().isPresent()
                ? " until it has loaded its backup: "
                : " until its log continues tiered storage: ";
        replica.handle().work().rebuild().failed(waiting + until + reason);
        pausing = true;
        publish();
        replica.host().tellAfter(replica.wanted().nextRebuildPauseMs(), new Resume(this));
        return this;
    }

    /** Retries after the pause. A follower whose own log needs no rebuild asks its leader again, whose response may have changed. */
    private Role afterPause() {
        pausing = false;
        Need own = role instanceof Partition.Follow ? log.tiered().needToFollow() : Need.WAIT;
        return own == Need.NOTHING || own == Need.SHORTCUT ? takeRole() : proceed();
    }

    private Role aligned() {
        replica.handle().work().rebuild().succeeded();
        replica.wanted().rebuilt();
        return takeRole();
    }

    private Role takeRole() {
        giveUpRequest();
        log.flushes().startIfDue();
        if (role instanceof Partition.Lead lead) {
            log.tiered().commit();
            return LeaderRole.startAligned(replica, log, lead);
        }
        return new Following(replica, log, leaderEpoch).fetchFrom((Partition.Follow) role);
    }

    /** Newer metadata of the same leader epoch also replaces the pending role, because the ISR may have changed. */
    private Role onRole(PartitionImage partition, Function<Following, Role> begin) {
        if (partition.leaderEpoch() < leaderEpoch) {
            return this;
        }
        giveUpRequest();
        return begin.apply(new Following(replica, log, leaderEpoch - 1));
    }

    private Role onStopLeading(Partition.StopLeading stop) {
        if (!(role instanceof Partition.Lead) || stop.leaderEpoch() < leaderEpoch) {
            return this;
        }
        giveUpRequest();
        return new Following(replica, log, leaderEpoch);
    }

    private Role onConfigure(Partition.Configure configure) {
        log.configure(configure.settings());
        return proceed();
    }

    private Role change(Runnable work) {
        return guarded(() -> {
            work.run();
            publish();
        });
    }

    private void giveUpRequest() {
        CompletableFuture<?> asked = request;
        request = null;
        if (asked != null) {
            asked.cancel(false);
        }
    }

    @Override
    public void resign(Errors why) {
        giveUpRequest();
    }

    /** A future leader publishes the previous leader epoch, so that its followers wait and are not refused. */
    @Override
    void publish() {
        LogView view = log.view();
        int shown = role instanceof Partition.Lead ? leaderEpoch - 1 : leaderEpoch;
        replica.publish(PartitionView.Role.FOLLOWING, shown, view, view.logEndOffset());
    }
}
