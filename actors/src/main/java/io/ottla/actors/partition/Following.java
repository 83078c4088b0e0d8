package io.ottla.actors.partition;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.Arrival;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FetchTrouble;
import io.ottla.actors.partition.state.FollowerLogView;
import io.ottla.actors.partition.state.FollowerState;
import io.ottla.actors.partition.state.FollowerState.Remedy;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower replica. It copies the leader's log byte for byte.
 *
 * <p>Fetching from an offset acknowledges everything below it. So the next fetch waits for an fsync with {@code flush.messages=1}, after a
 * truncation, and before a reassignment relies on this replica.
 *
 * <p>On a full disk, the follower fetches without records. It still learns the high watermark and the log start, which let it delete
 * segments. If tiered storage then reaches beyond its log end, it drops its log and rebuilds.
 */
final class Following extends OnlineReplica {
    private static final Logger LOG = LoggerFactory.getLogger(Following.class);

    private int leaderEpoch;
    private LeaderFeed feed = LeaderFeed.NONE;
    private Arrival arrival = new Arrival();

    /** The command for which the feed was opened; null without a feed. */
    private Partition.@Nullable Follow role;

    /** Whether the next fetch is due but waits for an fsync. */
    private boolean owesFetch;

    /** The last remedy that was applied under this leader. */
    private @Nullable Remedy lastCut;

    /** Whether the log may have only the tail of a log that was tiered. */
    private boolean mayLackStart;
    /** Whether this leader has answered a fetch without finding a divergence. */
    private boolean isCompared;

    /** Why the leader's last batches could not be appended, or null. Only the first rejection in a row is logged. */
    private @Nullable String rejection;

    Following(Replica replica, ReplicaLog log, int leaderEpoch) {
        super(replica, log);
        this.leaderEpoch = leaderEpoch;
        publish();
    }

    @Override
    Role handle(Partition.Command command) {
        return switch (command) {
            case Partition.FromLeader answer -> onFromLeader(answer);
            case Flushes.Forced forced -> onForced(forced);
            case Partition.Lead lead -> onLead(lead);
            case Partition.Follow follow -> onFollow(follow);
            case Partition.RoomChanged _ -> guarded(this::fetchOnceSafe);
            case Partition.Configure configure -> onConfigure(configure);
            case Partition.Maintain maintain -> onMaintain(maintain);
            case ReplicaMove.Arrived arrived -> onArrived(arrived);
            default -> onLogCommand(command);
        };
    }

    /** Leads from now on, if the epoch is new. */
    Role onLead(Partition.Lead lead) {
        if (lead.partition().leaderEpoch() <= leaderEpoch) {
            return this;
        }
        closeFeed();
        return LeaderRole.start(replica, log, lead);
    }

    /** Follows another leader from now on, or the same one in another epoch. */
    Role onFollow(Partition.Follow follow) {
        PartitionImage partition = follow.partition();
        if (partition.leaderEpoch() <= leaderEpoch) {
            return this;
        }
        closeFeed();
        leaderEpoch = partition.leaderEpoch();
        // Drop damaged records before the first fetch of this epoch, when no leader can have proposed this replica for
        // the ISR.
        Role after = guarded(() -> {
            log.giveUpDamage(partition);
            log.load().ifPresent(log.tiered()::restartIfCompacted);
        });
        if (after != this) {
            return after;
        }
        return partition.hasLeader() && log.isTiered()
                ? Rebuilding.beforeFollowing(replica, log, follow, Rebuilding.UNTOLD)
                : fetchFrom(follow);
    }

    /** Opens the feed from the leader of the present epoch, if there is one. */
    Role fetchFrom(Partition.Follow follow) {
        PartitionImage partition = follow.partition();
        publish();
        if (partition.hasLeader()) {
            role = follow;
            mayLackStart = TierAlignment.mayLackStart(log.view(), log.tier(), partition, replica.nodeId());
            feed = replica.replication().leaders().open(partition.leader(), leaderEpoch, replica.handle());
            replica.handle().setFollowerStatus(new FollowerStatus(partition.leader(), feed, null));
            return guarded(this::fetchOnceSafe);
        }
        return this;
    }

    private Role rebuild(long toldLeast) {
        Partition.Follow follow = Objects.requireNonNull(role, "only a follower with a feed rebuilds");
        closeFeed();
        return Rebuilding.beforeFollowing(replica, log, follow, toldLeast);
    }

    private void closeFeed() {
        role = null;
        lastCut = null;
        isCompared = false;
        arrival = new Arrival();
        replica.handle().setFollowerLag(0);
        replica.handle().setFollowerStatus(null);
        feed.close();
        feed = LeaderFeed.NONE;
        owesFetch = false;
    }

    @SuppressWarnings("ReferenceEquality") // only the feed under way counts
    private Role onFromLeader(Partition.FromLeader answer) {
        if (answer.feed() != feed) {
            return this;
        }
        if (!feed.answerReceived()) {
            return guarded(this::fetchOnceSafe);
        }
        arrival.told(answer.highWatermark());
        EpochEndOffset diverging = answer.diverging();
        if (diverging != null) {
            return align(FollowerState.onDivergence(ownLog(), diverging));
        } else if (answer.error() == Errors.OFFSET_OUT_OF_RANGE) {
            return align(FollowerState.onOutOfRange(ownLog(), answer.logStartOffset(), answer.highWatermark()));
        } else if (answer.error() == Errors.OFFSET_MOVED_TO_TIERED_STORAGE) {
            return onMoved(answer.logStartOffset());
        } else if (!replica.hasRoom() && TierAlignment.isOvertaken(log.view(), log.tier())) {
            return rebuild(log.tier().end());
        } else if (!isCompared
                && !log.isTiered()
                && FollowerState.mayDivergeUnseen(
                        ownLog(), log.view().highWatermark(), answer.logStartOffset(), missedElection())) {
            return align(new Remedy.RestartAt(answer.logStartOffset()));
        } else if (hasVoidGaps()) {
            return guarded(() -> {
                log.giveUpVoidGaps();
                publish();
                fetchOnceSafe();
            });
        }
        boolean comparesStart = awaitsStart();
        isCompared = true;
        return guarded(() -> {
            if (comparesStart) {
                compareStart(answer.logStartOffset());
            } else if (role != null && log.awaitsProof(role.partition(), answer)) {
                keepOldLog(answer.logStartOffset());
            } else if (role != null && log.giveUpIfOutdated(role.partition(), answer)) {
                publish();
                fetchOnceSafe();
            } else {
                take(answer);
            }
        });
    }

    /** Keeps an outdated log, and fetches again later. It may be the only intact copy of its records (safety rule R11). */
    private void keepOldLog(long leaderStart) {
        log.followLogStart(Math.min(leaderStart, log.view().highWatermark()));
        publish();
        noteTrouble(
                replica.handle().work().hasProofFailed()
                        ? "the log is older than delete.retention.ms, and is kept because its leader does not serve all its records;"
                                + " this log may repair a damaged leader: see docs/compaction.md"
                        : null);
        feed.fetchLater(position());
    }

    private int missedElection() {
        return role == null || isCompared || log.isTiered()
                ? 0
                : FollowerState.missedElection(role.partition(), replica.nodeId());
    }

    /**
     * Whether the follower waits for the leader's first response, which has the leader's log start. Until then it fetches as if its disk
     * were full, so that it cannot join the ISR.
     */
    private boolean awaitsStart() {
        return mayLackStart || FollowerState.mayStartTooLate(ownLog(), missedElection()) || hasVoidGaps();
    }

    private boolean hasVoidGaps() {
        return role != null && !isCompared && log.hasVoidGaps(role.partition());
    }

    private void compareStart(long leaderStart) {
        mayLackStart = false;
        if (TierAlignment.lacksStart(log.view(), log.tier(), leaderStart)) {
            LOG.info(
                    "{}: copying the log again from offset {}", replica.handle().id(), leaderStart);
            log.copyAgainFrom(leaderStart);
            publish();
        }
        fetchOnceSafe();
    }

    private Role onMoved(long leaderLocalStart) {
        TierPointer tier = log.tier();
        if (tier.hasRecords() && tier.end() >= leaderLocalStart) {
            return rebuild(leaderLocalStart);
        }
        // This node's metadata is older than the leader's.
        noteTrouble("the leader's first local offset is " + leaderLocalStart + ", and the store ends before it");
        feed.fetchLater(position());
        return this;
    }

    private Role align(Remedy remedy) {
        return TierAlignment.replaces(remedy, log.view(), log.tier())
                ? rebuild(log.tier().end())
                : guarded(() -> heal(remedy));
    }

    /** Removes the records that the leader does not have. After an unclean election, that may include committed records. */
    private void heal(Remedy remedy) {
        long endBefore = log.view().logEndOffset();
        OptionalLong contradicted = FollowerState.contradictedFrom(lastCut, remedy);
        if (contradicted.isPresent()) {
            // The leader checks its segment when the same offset is asked for again.
            log.discardFrom(contradicted.getAsLong());
            publish();
            noteTrouble("the leader's batches from offset " + contradicted.getAsLong() + " on contradict its own log");
            feed.fetchLater(position());
            return;
        }
        lastCut = remedy;
        if (remedy instanceof Remedy.CutTo cut) {
            log.alignAt(cut.offset(), missedElection() > 0);
        } else if (remedy instanceof Remedy.RestartAt restart) {
            log.restartAt(restart.offset());
        }
        publish();
        LOG.info(
                "{}: aligned the log with the leader of epoch {}: end offset was {}, is now {}",
                replica.handle().id(),
                leaderEpoch,
                endBefore,
                log.view().logEndOffset());
        if (remedy instanceof Remedy.Nothing) {
            noteTrouble("cannot align the log with the leader's");
            // The local leader epochs may be wrong. A check of any segment rebuilds them.
            replica.handle().work().suspect(log.view().localStartOffset());
            feed.fetchLater(position());
        } else {
            noteTrouble(null);
            fetchOnceSafe();
        }
    }

    /** Publishes why the leader's response was unusable; null clears the reason. */
    private void noteTrouble(@Nullable String reason) {
        FollowerStatus before = replica.handle().followerStatus();
        if (before != null && (reason != null || before.trouble() != null)) {
            FetchTrouble trouble =
                    reason == null ? null : FetchTrouble.continuing(before.trouble(), replica.uptimeMs(), reason);
            replica.handle().setFollowerStatus(new FollowerStatus(before.leader(), feed, trouble));
        }
    }

    private void take(Partition.FromLeader answer) {
        long startBefore = log.view().logStartOffset();
        boolean hasRecords = answer.records().sizeInBytes() > 0;
        boolean usable = !hasRecords || (replica.hasRoom() && append(answer));
        log.updateHighWatermark(answer.highWatermark());
        log.followLogStart(answer.logStartOffset());
        publish();
        replica.handle().countFetched(answer.records().sizeInBytes());
        long lag = Math.max(0, answer.highWatermark() - log.view().logEndOffset());
        replica.handle().setFollowerLag(lag);
        if ((lag > 0 || !usable) && !replica.hasRoom()) {
            noteTrouble("cannot append: the disk is full");
        } else {
            noteTrouble(usable ? null : "cannot append: " + Objects.requireNonNullElse(rejection, "no usable batch"));
        }
        if (usable && replica.handle().work().rebuild().isFailing()) {
            replica.handle().work().rebuild().succeeded();
        }
        if (!usable) {
            feed.fetchLater(position());
        } else if (hasRecords || log.view().logStartOffset() != startBefore) {
            fetchOnceSafe();
        }
    }

    /** Returns whether anything was appended. */
    private boolean append(Partition.FromLeader answer) {
        long endBefore = log.view().logEndOffset();
        log.addArrivals(answer.arrivals());
        AppendResult result = log.appendFromLeader(answer.records(), leaderEpoch);
        if (result instanceof AppendResult.Rejected rejected && rejection == null) {
            LOG.warn(
                    "{}: cannot append records from the leader of epoch {}: {}",
                    replica.handle().id(),
                    leaderEpoch,
                    rejected.message());
        }
        rejection = result instanceof AppendResult.Rejected rejected ? rejected.message() : null;
        return log.view().logEndOffset() > endBefore;
    }

    private boolean isBeingAdded() {
        return replica.wanted().role().orElse(null) instanceof Partition.Follow follow
                && follow.partition().addingReplicas().contains(replica.nodeId())
                && !follow.partition().isr().contains(replica.nodeId());
    }

    private void fetchOnceSafe() {
        if (isBeingAdded()
                && replica.hasRoom()
                && arrival.beginsForce(log.view().logEndOffset(), replica.uptimeMs())) {
            log.flushes().demand();
        }
        log.flushes().startIfDue();
        owesFetch = !log.flushes().isSafe();
        if (owesFetch) {
            feed.waitForDisk();
        } else {
            arrival.fetches(replica.uptimeMs());
            feed.fetch(position());
        }
    }

    private Role onForced(Flushes.Forced forced) {
        return guarded(() -> {
            log.flushes().ended(forced);
            if (owesFetch) {
                fetchOnceSafe();
            }
        });
    }

    private FetchFrom position() {
        FollowerLogView own = ownLog();
        return new FetchFrom(own.endOffset(), own.lastEpoch(), own.startOffset(), replica.hasRoom() && !awaitsStart());
    }

    private FollowerLogView ownLog() {
        return new FollowerLogView(log.view());
    }

    private Role onConfigure(Partition.Configure configure) {
        long startBefore = log.view().logStartOffset();
        log.configure(configure.settings());
        Need need = log.tiered().needToFollow();
        if (role != null && need != Need.NOTHING && need != Need.SHORTCUT) {
            return rebuild(Rebuilding.UNTOLD);
        }
        publish();
        // Fetch if the log start has moved: a DeleteRecords request waits until the leader learns of that.
        return guarded(
                owesFetch || log.view().logStartOffset() != startBefore
                        ? this::fetchOnceSafe
                        : log.flushes()::startIfDue);
    }

    private Role onMaintain(Partition.Maintain maintain) {
        return guarded(() -> {
            long startBefore = log.view().logStartOffset();
            if (log.maintain(maintain.nowMs())) {
                publish();
            }
            log.flushes().startIfDue();
            if (log.view().logStartOffset() != startBefore) {
                fetchOnceSafe();
            }
            replica.handle().forgetFinishedWaiters();
        });
    }

    private Role onArrived(ReplicaMove.Arrived arrived) {
        return guarded(() -> {
            if (log.relocation().arrived(arrived)) {
                publish();
                fetchOnceSafe();
            }
        });
    }

    @Override
    public void resign(Errors why) {
        closeFeed();
    }

    @Override
    void publish() {
        LogView view = log.view();
        replica.publish(PartitionView.Role.FOLLOWING, leaderEpoch, view, view.logEndOffset());
    }
}
