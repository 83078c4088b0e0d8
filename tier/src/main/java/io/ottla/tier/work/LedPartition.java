package io.ottla.tier.work;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.limits.Capability;
import io.ottla.storage.LocalSegment;
import io.ottla.storage.LogView;
import io.ottla.storage.disk.StorageException;
import io.ottla.tier.copy.KeptUploads;
import io.ottla.tier.copy.ProgressListener;
import io.ottla.tier.copy.Round;
import io.ottla.tier.copy.Sweep;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.Expiry;
import io.ottla.tier.state.LocalLog;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/** The work of a partition's leader on the store, during one leader epoch and one history of its pointer. */
final class LedPartition {
    private static final int MAX_ROUND_SEGMENTS = 64;

    private static final int MAX_ABANDONED = 1_000;
    private static final long RECHECK_MS = 30_000;
    private static final long STALL_MS = 5 * 60_000;
    private static final long GIVE_WAY_EVERY_MS = 10_000;
    /** The worker sees a new leadership only at a tick. */
    private static final long SEEN_WITHIN_MS = 10_000;

    private static final long IDLE = -1;

    private final Shared shared;
    private final WorkerHost host;
    private final TopicIdPartition id;
    private final int leaderEpoch;
    private final int history;
    private final long beganMs;
    private final String folder;
    private final Runnable lookAgain;
    private final PartitionSweeps sweeps;

    /** The objects of failed rounds. They may go once another round has committed their version without them. */
    private final Set<String> abandoned = new LinkedHashSet<>();

    private final KeptUploads kept = new KeptUploads();

    private Queue<String> ofLastRound = new ConcurrentLinkedQueue<>();
    private Optional<Listing> listed = Optional.empty();
    private Optional<Blockage> failure = Optional.empty();
    private long wantedStart;
    private boolean advancing;
    private boolean working;
    private long commitSinceMs = IDLE;
    private long pauseMs;
    private long retryAtMs;
    private long giveWayAtMs;
    private int roundSegments = MAX_ROUND_SEGMENTS;

    /** Sealed segments up to here hold nothing that the store lacks, although their offsets may reach above its end. */
    private long scannedTo;

    private volatile long progressAtMs = IDLE;
    private volatile boolean ended;
    private volatile PartitionStatus status;

    LedPartition(
            Shared shared, Janitor janitor, TopicIdPartition id, int leaderEpoch, int history, Runnable lookAgain) {
        this.shared = shared;
        this.host = shared.host();
        this.id = id;
        this.leaderEpoch = leaderEpoch;
        this.history = history;
        this.beganMs = host.wallMs() - SEEN_WITHIN_MS;
        this.lookAgain = lookAgain;
        this.giveWayAtMs = host.uptimeMs() + GIVE_WAY_EVERY_MS;
        this.folder = shared.binding().keys().partition(id);
        this.sweeps = new PartitionSweeps(shared, janitor, id, () -> ended);
        this.status = new PartitionStatus(id, -1, 0, 0, 0, 0, 0, Optional.empty(), Optional.empty());
    }

    boolean isOf(int epoch, TierPointer pointer) {
        return epoch == leaderEpoch && pointer.history() == history;
    }

    /** Begins nothing more, and ends the work under way at its next step. */
    void end() {
        ended = true;
    }

    /** From any thread. */
    PartitionStatus status() {
        return status;
    }

    /** Whether its first listing is still to come, and has not failed. */
    boolean isUnlisted() {
        return listed.isEmpty() && failure.isEmpty();
    }

    /** The replica wants this log start. */
    void wantStart(long start) {
        wantedStart = Math.max(wantedStart, start);
    }

    /** The replica cannot lead before a rebuild, and the node cannot use the store. Another replica may, now or later (safety rule T16). */
    void giveWay() {
        if (host.uptimeMs() >= giveWayAtMs && host.image().allows(Capability.TIER_REPAIR)) {
            giveWayAtMs = Long.MAX_VALUE;
            shared.commits()
                    .send(
                            new TierChange.GiveWay(id.topicId(), id.partition(), leaderEpoch),
                            accepted -> giveWayAtMs = host.uptimeMs() + GIVE_WAY_EVERY_MS);
        }
    }

    /** Begins what is due. */
    void look(Situation now) {
        sweeps.look(now);
        if (!now.topic().enabled()) {
            return;
        }
        Optional<String> objection = listed.flatMap(found -> found.objection(now));
        if (trustsRetention(objection)) {
            now.log().ifPresent(log -> wantStart(start(now, log, listed.isPresent() && objection.isEmpty())));
        }
        advance(now.pointer());
        List<LocalSegment> awaiting = now.log()
                .map(log -> log.local()
                        .awaitingCopy(Math.max(scannedTo, now.pointer().next()), now.hurries(), host.wallMs()))
                .orElse(List.of());
        List<LocalSegment> due = now.log()
                .map(log -> log.local().nextRound(awaiting, roundSegments, now.hurries()))
                .orElse(List.of());
        boolean roundIsDue = now.pointer().cut().isPresent()
                || (now.log().isPresent() && !now.hasGap() && (!due.isEmpty() || now.manifestIsOutdated(folder)));
        if (!working && host.uptimeMs() >= retryAtMs && shared.keeper().isUsable()) {
            if (objection.isPresent()
                    || (listed.isEmpty() && (roundIsDue || now.log().isPresent()))) {
                list(now);
            } else if (roundIsDue
                    && sweeps.objection().filter(StoreHistory::isOfOtherOwner).isEmpty()) {
                round(now, due);
            } else {
                failure = Optional.empty();
            }
        }
        Optional<Listing.Ahead> ahead = listed.flatMap(found -> found.ahead(now));
        Optional<LogView> view = now.log().map(Situation.Log::view);
        boolean refuses = ahead.isPresent()
                && view.isPresent()
                && view.get().logEndOffset() < ahead.get().end();
        Optional<Blockage> blockage = objection
                .map(text -> refuses ? text + "; writes are refused until then" : text)
                .or(sweeps::objection)
                .map(text -> continued(reasonOf(text), text))
                .or(() -> blockage(now, roundIsDue || now.hasGap(), due.isEmpty() && !awaiting.isEmpty()))
                .or(() -> sweeps.loss(now.pointer()).map(text -> continued(Blockage.Reason.DAMAGED, text)));
        status = Lags.of(status, now, awaiting, blockage, host.wallMs())
                .dropping(ahead.flatMap(found -> view.map(found::droppedRecords)));
    }

    private static Blockage.Reason reasonOf(String objection) {
        if (StoreHistory.isOfOtherOwner(objection)) {
            return Blockage.Reason.STORE;
        }
        return StoreHistory.isOfLostManifest(objection) ? Blockage.Reason.DAMAGED : Blockage.Reason.AHEAD;
    }

    /**
     * Metadata from a backup may have a shorter retention than the store's records were kept by (safety rule R12). So retention waits
     * for the first listing. It does not wait for a store that fails, because it may have to free the disk.
     */
    private boolean trustsRetention(Optional<String> objection) {
        return listed.isPresent()
                ? objection.map(StoreHistory::isOfLostManifest).orElse(true)
                : failure.isPresent() || shared.keeper().trouble().isPresent();
    }

    /** Where the log is to start. Records in a gap are given up only once the store is known not to have them. */
    private long start(Situation now, Situation.Log log, boolean storeFits) {
        if (now.hasGap()) {
            return storeFits ? now.localStart() : 0;
        }
        return Expiry.start(
                now.pointer(),
                log.local().segments(),
                now.topic().config(),
                log.view().highWatermark(),
                host.wallMs());
    }

    private void advance(TierPointer pointer) {
        if (advancing || wantedStart <= pointer.start() || pointer.cut().isPresent()) {
            return;
        }
        advancing = true;
        commitSinceMs = commitSinceMs == IDLE ? host.uptimeMs() : commitSinceMs;
        shared.commits()
                .send(new TierChange.Advance(id.topicId(), id.partition(), leaderEpoch, wantedStart), accepted -> {
                    advancing = false;
                    commitSinceMs = IDLE;
                    lookAgain.run();
                });
    }

    /** Safety rule T13. A leader lists at once, so that it soon refuses writes at offsets that the store has (T7). */
    private void list(Situation now) {
        Optional<Listing> earlier = listed;
        work(
                indexes -> Listing.of(
                        indexes, new Sweep(indexes, folder, now::pointer, sweeps::leader).history(), now, earlier),
                found -> {
                    listed = Optional.of(found);
                    failure = Optional.empty();
                    if (!ended) {
                        host.storeAhead(
                                id,
                                found.compared()
                                        .filter(Listing.Ahead::hasMore)
                                        .map(one -> new PartitionHandle.StoreAhead(history, one.end())));
                    }
                    working = false;
                    boolean objects = found.objection(now).isPresent();
                    retryAtMs = host.uptimeMs() + (objects ? RECHECK_MS : 0);
                    lookAgain.run();
                });
    }

    private void round(Situation now, List<LocalSegment> due) {
        TierPointer pointer = now.pointer();
        long nowMs = host.wallMs();
        long end = Math.max(
                scannedTo,
                due.isEmpty() ? pointer.next() : due.get(due.size() - 1).nextOffset());
        Optional<Round.Source> source = now.log()
                .map(log -> new Round.Source(
                        log.view(),
                        now.topic().config(),
                        due,
                        Expiry.localBytes(pointer, log.local().segments()),
                        wholeMs(log.local(), end, nowMs)));
        Round.Task task = new Round.Task(
                folder,
                leaderEpoch,
                pointer,
                now.topic().facts(),
                now.topic().adopted(),
                now.topic().origin(),
                source,
                nowMs);
        Queue<String> written = new ConcurrentLinkedQueue<>();
        ofLastRound = written;
        StoreBinding.Change<Round.Result> copy = indexes -> {
            try {
                return new Round(task, indexes, shared.tools(), this::step, written, kept).run();
            } catch (StorageException unreadable) {
                // After such a failure the rounds take one segment each, so the damaged one soon comes first.
                due.stream().findFirst().ifPresent(first -> host.suspect(id, first.baseOffset()));
                throw unreadable;
            }
        };
        work(copy, result -> {
            shared.keeper().worked();
            failure = Optional.empty();
            pauseMs = 0;
            roundSegments = Math.min(MAX_ROUND_SEGMENTS, 2 * roundSegments);
            written.forEach(abandoned::remove);
            written.clear();
            kept.clear();
            publish(now, due, result);
        });
    }

    /** A partition of which the store has nothing counts as whole only until its leader began. */
    private long wholeMs(LocalLog log, long storedEnd, long nowMs) {
        long unstoredMs = log.unstoredMs(storedEnd, nowMs);
        return Math.min(nowMs - unstoredMs, storedEnd == 0 ? beganMs : nowMs);
    }

    private void publish(Situation before, List<LocalSegment> due, Round.Result result) {
        commitSinceMs = commitSinceMs == IDLE ? host.uptimeMs() : commitSinceMs;
        shared.commits()
                .send(new TierChange.Publish(id.topicId(), id.partition(), leaderEpoch, result.pointer()), accepted -> {
                    working = false;
                    commitSinceMs = IDLE;
                    if (accepted) {
                        scannedTo = due.isEmpty()
                                ? scannedTo
                                : due.get(due.size() - 1).nextOffset();
                        sweeps.committed(before, result, List.copyOf(abandoned));
                    } else {
                        retryAtMs = host.uptimeMs() + shared.keeper().nextPauseMs(0);
                    }
                    abandoned.clear();
                    lookAgain.run();
                });
    }

    private <T> void work(StoreBinding.Change<T> work, Consumer<T> done) {
        working = true;
        Jobs.Job<T> job = () -> {
            try {
                step();
                return shared.binding().change(Priority.UPLOAD, work);
            } finally {
                progressAtMs = IDLE;
            }
        };
        shared.jobs().run(Lane.COPY, job, done, this::failed);
    }

    private void step() throws ProgressListener.Voided {
        progressAtMs = host.uptimeMs();
        if (ended) {
            throw new ProgressListener.Voided();
        }
    }

    private void failed(Throwable cause) {
        working = false;
        ofLastRound.stream().limit(MAX_ABANDONED - abandoned.size()).forEach(abandoned::add);
        ofLastRound.clear();
        pauseMs = shared.keeper().nextPauseMs(pauseMs);
        retryAtMs = host.uptimeMs() + pauseMs;
        if (!(cause instanceof ProgressListener.Voided)) {
            shared.keeper().failed(cause);
            boolean ofStore = StoreKeeper.isOfWholeStore(cause);
            // The next round completes what this one has begun. After damage, it commits what lies before that.
            roundSegments = ofStore ? Math.max(1, Math.min(MAX_ROUND_SEGMENTS, kept.entries())) : 1;
            failure = Optional.of(
                    continued(ofStore ? Blockage.Reason.STORE : Blockage.Reason.DAMAGED, Reasons.of(cause)));
        }
    }

    private Optional<Blockage> blockage(Situation now, boolean needsStore, boolean unstable) {
        long nowMs = host.uptimeMs();
        long progressMs = progressAtMs;
        Optional<Blockage> ofStore = shared.keeper().trouble().filter(trouble -> needsStore);
        if (ofStore.isPresent() || failure.isPresent()) {
            return ofStore.or(() -> failure);
        }
        if (progressMs != IDLE && nowMs - progressMs > STALL_MS) {
            return Optional.of(new Blockage(Blockage.Reason.STORE, "a request to the store does not end", progressMs));
        }
        if (commitSinceMs != IDLE && nowMs - commitSinceMs > Commits.USUAL_MS) {
            return Optional.of(
                    new Blockage(Blockage.Reason.CONTROLLER, "the controller does not answer", commitSinceMs));
        }
        return now.log()
                .map(Situation.Log::view)
                .filter(view -> unstable && view.lastStableOffset() < view.highWatermark())
                .map(view -> continued(
                        Blockage.Reason.OPEN_TRANSACTION,
                        "a transaction is open since offset " + view.lastStableOffset()));
    }

    /** A blockage that keeps the time of the present one, if that is the same. */
    private Blockage continued(Blockage.Reason reason, String text) {
        long sinceMs = status.blockage()
                .filter(present -> present.reason() == reason
                        && (reason != Blockage.Reason.OPEN_TRANSACTION
                                || present.text().equals(text)))
                .map(Blockage::sinceMs)
                .orElse(host.uptimeMs());
        return new Blockage(reason, text, sinceMs);
    }
}
