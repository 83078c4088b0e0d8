package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.metadata.MetadataEvent.MirrorPartitionChange;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FollowerLogView;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import io.ottla.storage.LogView;
import io.ottla.storage.TieredView;
import io.ottla.storage.append.AppendResult;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of a mirrored partition's leader during one leader epoch.
 *
 * <p>After every input the owner calls {@link #advance}, {@link #nextFetch} and {@link #nextReport}. The leader reports
 * the state that it wants until the metadata shows it, so reports may be lost or repeated. Times are wall times.
 */
public final class MirrorLeader {
    private static final int MIN_EPOCH_LEAD = 3;
    private static final long RETRY_MS = 1_000;
    private static final long NEW_REASON_MS = 10_000;
    private static final int MAX_REASON_CHARS = 400;

    private final MirrorLog log;
    private final Uuid topicId;
    private final State state;
    private final SourceLag lag;
    private final Set<Integer> aligned = new HashSet<>();
    private final @Nullable Failover failover;
    private @Nullable PendingCut cut;
    private PartitionImage partition;
    private MirroredPartition stored;
    private MirroredPartition wanted;
    private int wantedEpoch;
    private boolean fetching;
    private long pausedAtMs;
    private long reportedAtMs;
    private long troubleAtMs;

    /** The next fetch waits until this offset is committed, so at most two responses are unreplicated. */
    private long commitBeforeFetch;

    /**
     * Begins the leader epoch. A pending cut is applied here, before any follower's progress counts (safety rule L5).
     *
     * @param last this replica's progress when it last led the mirror
     */
    public MirrorLeader(
            MirrorLog log, Uuid topicId, PartitionImage partition, MirrorImage mirror, Optional<MirrorProgress> last) {
        this.log = log;
        this.topicId = topicId;
        this.partition = partition;
        state = mirror.state();
        stored = mirror.partition(partition.partition());
        wanted = stored;
        wantedEpoch = partition.leaderEpoch();
        lag = new SourceLag(
                stored,
                last.filter(progress -> progress.leaderEpoch() + 1 == partition.leaderEpoch())
                        .map(MirrorProgress::syncedAtMs)
                        .orElse(0L));
        cut = stored.cut().map(due -> new PendingCut(log, due)).orElse(null);
        failover = state == State.CLOSING ? new Failover(log, partition.leaderEpoch(), stored) : null;
    }

    /** The metadata has changed within this leader epoch. */
    public void decided(PartitionImage changed, MirrorImage mirror) {
        partition = changed;
        stored = mirror.partition(changed.partition());
        reportedAtMs = 0;
    }

    /** A follower has fetched in this epoch from a position that matches the log. */
    public void followerFetched(int replica) {
        aligned.add(replica);
    }

    /**
     * Handles the answer to the last fetch.
     *
     * @param followsCuts whether the link lets the mirror truncate and skip records without an operator
     */
    public void answered(SourceAnswer answer, boolean followsCuts, long nowMs) {
        if (!fetching) {
            return;
        }
        fetching = false;
        FollowerLogView own = new FollowerLogView(log.view());
        boolean empty = own.startOffset() == own.endOffset();
        if (answer instanceof SourceAnswer.Batches batches) {
            lag.sourceSeen(batches, empty, nowMs);
            copy(batches, own.fetchFrom(), nowMs);
        } else if (answer instanceof SourceAnswer.Diverging diverging) {
            align(Alignment.diverging(own, diverging.end(), lag.sourceEnd()), followsCuts, nowMs);
        } else if (answer instanceof SourceAnswer.OutOfRange range) {
            // A new mirror, or one that has just accepted a loss, starts wherever the source starts by now.
            boolean starting = empty && wanted.syncedAtMs() == 0;
            Trouble found = Alignment.outOfRange(own, range, starting && wanted.lostRecords() == 0);
            boolean skips = starting || (wanted.firstCopy() && !range.ownRetention());
            boolean dropsOwnRecords = range.ownRetention() && !empty;
            align(
                    found,
                    found.kind() == Trouble.Kind.GAP ? skips || (followsCuts && !dropsOwnRecords) : followsCuts,
                    nowMs);
        } else if (answer instanceof Problem problem) {
            retry(problem.kind(), problem.reason(), nowMs);
        }
    }

    private void copy(SourceAnswer.Batches answer, FetchFrom position, long nowMs) {
        SourceBatches batches = SourceBatches.inspect(answer, position);
        if (batches.hasGaps() && lag.mayMissTombstones(log.config(), nowMs)) {
            align(Alignment.stale(lag.sourceEnd()), false, nowMs);
            return;
        }
        if (answer.keepsAll() && log.config().isCompacted() && answer.records().sizeInBytes() > 0) {
            // The cleaner would remove records that the source keeps. Wait until the link's keeper has copied the
            // source's cleanup policy; the keeper reports it if it cannot.
            pausedAtMs = nowMs;
            return;
        }
        int sourceEpoch = Math.max(batches.lastEpoch(), Math.min(answer.leaderEpoch(), SourceBatches.MAX_EPOCH));
        if (sourceEpoch + MIN_EPOCH_LEAD > wantedEpoch) {
            wantedEpoch = sourceEpoch + MirroredPartition.EPOCH_LEAD;
        }
        log.addArrivals(answer.arrivals());
        Optional<String> fault = append(batches.usable()).or(batches::fault);
        long end = log.view().logEndOffset();
        if (fault.isPresent()) {
            retry(Trouble.Kind.FAILED, "Cannot copy the batch at offset " + end + ": " + fault.get() + ".", nowMs);
            return;
        }
        wanted = wanted.withTrouble(Optional.empty()).withFirstCopy(wanted.firstCopy() && end < answer.highWatermark());
        commitBeforeFetch = position.offset();
        if (end == position.offset() && answer.records().sizeInBytes() > 0) {
            pausedAtMs = nowMs;
        }
        // Safety rule L13. A source that served this position cannot start after it.
        if (answer.logStartOffset() <= position.offset()) {
            log.advanceLogStart(Math.min(answer.logStartOffset(), log.view().highWatermark()));
        }
    }

    /** Returns why the log refused the batches. */
    private Optional<String> append(MemoryRecords records) {
        if (records.sizeInBytes() == 0) {
            return Optional.empty();
        }
        AppendResult result = log.appendFromLeader(records, partition.leaderEpoch());
        if (result instanceof AppendResult.Appended appended) {
            lag.copied(appended.records(), appended.bytes());
        }
        return result instanceof AppendResult.Rejected rejected ? Optional.of(rejected.message()) : Optional.empty();
    }

    private void align(Trouble mismatch, boolean mayCut, long nowMs) {
        Trouble found = lag.isCompacted(log.config()) ? Alignment.ofCompactedLog(mismatch) : mismatch;
        if (found.remedy().isEmpty()) {
            retry(found.kind(), found.reason(), nowMs);
        } else if (mayCut && !reachesIntoTier(found.remedy().get())) {
            wanted = wanted.withCut(found.remedy().get());
            wantedEpoch = Math.max(wantedEpoch, partition.leaderEpoch() + 1);
        } else {
            wanted = wanted.withTrouble(Optional.of(found));
        }
    }

    /**
     * Whether the cut removes records from tiered storage. It drops whole entries, which the source may no longer have, so an operator must
     * accept it.
     */
    private boolean reachesIntoTier(MirroredPartition.Cut due) {
        return due.kind() != MirroredPartition.Cut.Kind.SKIP
                && log.view()
                        .tiered()
                        .map(TieredView::range)
                        .filter(range -> range.hasRecords() && due.offset() < range.end())
                        .isPresent();
    }

    /** Pauses fetching and records the reason. A reason is kept for a while, so that changing errors do not flood the metadata journal. */
    private void retry(Trouble.Kind kind, String reason, long nowMs) {
        pausedAtMs = nowMs;
        Trouble.Kind shown = wanted.trouble().map(Trouble::kind).orElse(null);
        boolean saysMore = shown == null || (shown == Trouble.Kind.SOURCE_LOST && kind != shown);
        if (saysMore || hasPassed(NEW_REASON_MS, troubleAtMs, nowMs)) {
            troubleAtMs = nowMs;
            String shortened = reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS));
            wanted = wanted.withTrouble(Optional.of(new Trouble(kind, shortened, lag.sourceEnd(), Optional.empty())));
        }
    }

    /** Continues a failover or a cut. It may append to the log. */
    public void advance(long nowMs) {
        if (failover != null) {
            // A follower that has not fetched may hold later records of the source, and could be elected with them.
            failover.advance(nowMs)
                    .filter(end -> unaligned(partition.isr()).isEmpty())
                    .ifPresent(end -> wanted = wanted.withEnd(end));
        } else if (cut != null) {
            awaitFollowers(cut);
        } else {
            lag.committed(log.view().highWatermark());
            wanted = lag.store(
                    wanted,
                    log.config(),
                    state == State.PAUSED || wanted.trouble().isPresent());
        }
    }

    private List<Integer> unaligned(List<Integer> replicas) {
        return replicas.stream()
                .filter(id -> id != partition.leader() && !aligned.contains(id))
                .toList();
    }

    private void awaitFollowers(PendingCut pending) {
        List<Integer> missing = unaligned(pending.needed(partition));
        if (missing.isEmpty()) {
            cut = null;
            wanted = wanted.withoutCut();

        } else if (!partition.isr().containsAll(missing)) {
            String reason = "Brokers " + missing + " must truncate their replicas. Start them, or move the replicas.";
            wanted = wanted.withTrouble(Optional.of(new Trouble(Trouble.Kind.ALIGNING, reason, -1, Optional.empty())));
        }
    }

    /** The position to fetch now, which is always the log's end (safety rule L2). One fetch runs at a time. */
    public Optional<FetchFrom> nextFetch(long nowMs) {
        if (!wantsFetch() || !hasPassed(RETRY_MS, pausedAtMs, nowMs)) {
            return Optional.empty();
        }
        fetching = true;
        return Optional.of(new FollowerLogView(log.view()).fetchFrom());
    }

    private boolean wantsFetch() {
        LogView view = log.view();
        return state == State.MIRRORING
                && !fetching
                && stored.cut().isEmpty()
                && wanted.cut().isEmpty()
                && wanted.trouble().flatMap(Trouble::remedy).isEmpty()
                && view.highWatermark() >= Math.min(commitBeforeFetch, view.logEndOffset());
    }

    /** The report to send to the controller now. */
    public Optional<MirrorReport> nextReport(long nowMs) {
        if (!wantsReport() || !hasPassed(RETRY_MS, reportedAtMs, nowMs)) {
            return Optional.empty();
        }
        reportedAtMs = nowMs;
        return Optional.of(new MirrorReport(
                topicId,
                partition.partitionEpoch(),
                new MirrorPartitionChange(partition.partition(), wantedEpoch, wanted)));
    }

    private boolean wantsReport() {
        return wantedEpoch > partition.leaderEpoch() || !wanted.equals(stored);
    }

    /** Whether something must be retried even if no input arrives. */
    public boolean needsTimer() {
        return wantsFetch() || wantsReport() || failover != null;
    }

    /** Why the partition copies nothing. */
    public Optional<Trouble> trouble() {
        return wanted.trouble();
    }

    /** The figures for metrics. */
    public MirrorProgress progress() {
        return lag.progress(partition.leaderEpoch(), log.view().highWatermark());
    }

    /** A clock that was set back ends the wait. */
    private static boolean hasPassed(long waitMs, long sinceMs, long nowMs) {
        return nowMs < sinceMs || nowMs - sinceMs >= waitMs;
    }
}
