package io.ottla.tier.work;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.limits.level.Capability;
import io.ottla.storage.LocalSegment;
import io.ottla.storage.LogView;
import io.ottla.storage.disk.StorageException;
import io.ottla.tier.copy.Round;
import io.ottla.tier.copy.Sweep;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.Expiry;
import io.ottla.tier.state.LocalLog;
import io.ottla.tier.state.StoreHistory;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/** The work of a partition's leader on the store, during one leader epoch and one history of its pointer. */
final class LedPartition implements Rounds.Owner {
    private static final int MAX_ROUND_SEGMENTS = 64;

    private static final long RECHECK_MS = 30_000;

    private static final long GIVE_WAY_EVERY_MS = 10_000;
    /** The worker sees a new leadership only at a tick. */
    private static final long SEEN_WITHIN_MS = 10_000;

    private final Shared shared;
    private final WorkerHost host;
    private final TopicIdPartition id;
    private final int leaderEpoch;
    private final int history;
    private final long beganMs;
    private final String folder;
    private final Runnable lookAgain;
    private final PartitionSweeps sweeps;

    private final Rounds rounds;

    private Optional<Listing> listed = Optional.empty();

    private long wantedStart;
    private boolean advancing;

    private long giveWayAtMs;
    private int roundSegments = MAX_ROUND_SEGMENTS;

    /** Sealed segments up to here hold nothing that the store lacks, although their offsets may reach above its end. */
    private long scannedTo;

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
        this.rounds = new Rounds(shared, Lane.COPY, this);
        this.sweeps = new PartitionSweeps(shared, janitor, id, id.topicId(), rounds::hasEnded);
        this.status = new PartitionStatus(id, -1, 0, 0, 0, 0, 0, Optional.empty(), Optional.empty());
    }

    boolean isOf(int epoch, TierPointer pointer) {
        return epoch == leaderEpoch && pointer.history() == history;
    }

    /** Begins nothing more, and ends the work under way at its next step. */
    void end() {
        rounds.end();
    }

    /** From any thread. */
    PartitionStatus status() {
        return status;
    }

    /** Whether its first listing is still to come, and has not failed. */
    boolean isUnlisted() {
        return listed.isEmpty() && !rounds.hasFailed();
    }

    /** The replica wants this log start. */
    void wantStart(long start) {
        wantedStart = Math.max(wantedStart, start);
    }

    /** The replica cannot lead before a rebuild, and the node cannot use the store. Another replica may, now or later (safety rule T16). */
    void giveWay() {
        if (host.uptimeMs() >= giveWayAtMs) {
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
        if (rounds.isReady()) {
            if (objection.isPresent()
                    || (listed.isEmpty() && (roundIsDue || now.log().isPresent()))) {
                list(now);
            } else if (roundIsDue
                    && sweeps.objection().filter(StoreHistory::isOfOtherOwner).isEmpty()) {
                round(now, due);
            } else {
                rounds.rest();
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
                .map(text -> rounds.continued(reasonOf(text), text))
                .or(() -> rounds.blockage(roundIsDue || now.hasGap()))
                .or(() ->
                        view.filter(log -> due.isEmpty() && !awaiting.isEmpty()).flatMap(rounds::openTransaction))
                .or(() -> sweeps.loss(now.pointer())
                        .map(text -> rounds.continued(
                                Blockage.Reason.DAMAGED, text + "; put it back, or run 'ottla tier repair'")));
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
                : rounds.hasFailed() || shared.keeper().trouble().isPresent();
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
                log.keptFrom(),
                host.wallMs());
    }

    private void advance(TierPointer pointer) {
        if (advancing || wantedStart <= pointer.start() || pointer.cut().isPresent()) {
            return;
        }
        advancing = true;
        rounds.commit(
                new TierChange.Advance(id.topicId(), id.partition(), leaderEpoch, wantedStart),
                accepted -> advancing = false);
    }

    /** Safety rule T13. A leader lists at once, so that it soon refuses writes at offsets that the store has (T7). */
    private void list(Situation now) {
        Optional<Listing> earlier = listed;
        rounds.list(
                indexes -> Listing.of(
                        indexes, new Sweep(indexes, folder, now::pointer, sweeps::leader).history(), now, earlier),
                found -> {
                    listed = Optional.of(found);
                    if (!rounds.hasEnded()) {
                        host.storeAhead(
                                id,
                                found.compared()
                                        .filter(Listing.Ahead::hasMore)
                                        .map(one -> new PartitionHandle.StoreAhead(history, one.end())));
                    }
                    return found.objection(now).isPresent() ? RECHECK_MS : 0;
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
                        log.keptFrom(),
                        wholeMs(log.local(), end, nowMs),
                        host.image().allows(Capability.WHOLE_BACKUP)));
        Round.Task task = new Round.Task(
                folder,
                leaderEpoch,
                pointer,
                now.topic().facts(),
                now.topic().adopted(),
                now.topic().origin(),
                source,
                nowMs);
        Rounds.Filling copy = round -> {
            try {
                return round.run();
            } catch (StorageException unreadable) {
                // After such a failure the rounds take one segment each, so the damaged one soon comes first.
                due.stream().findFirst().ifPresent(first -> host.suspect(id, first.baseOffset()));
                throw unreadable;
            }
        };
        rounds.round(
                task,
                copy,
                next -> new TierChange.Publish(id.topicId(), id.partition(), leaderEpoch, next),
                (result, abandoned) -> {
                    roundSegments = Math.min(MAX_ROUND_SEGMENTS, 2 * roundSegments);
                    scannedTo =
                            due.isEmpty() ? scannedTo : due.get(due.size() - 1).nextOffset();
                    sweeps.committed(now, result, abandoned);
                });
    }

    /** A partition of which the store has nothing counts as whole only until its leader began. */
    private long wholeMs(LocalLog log, long storedEnd, long nowMs) {
        long unstoredMs = log.unstoredMs(storedEnd, nowMs);
        return Math.min(nowMs - unstoredMs, storedEnd == 0 ? beganMs : nowMs);
    }

    @Override
    public void lookAgain() {
        lookAgain.run();
    }

    @Override
    public Optional<Blockage> shown() {
        return status.blockage();
    }

    /** The next round completes what this one has begun. After damage, it commits what lies before that. */
    @Override
    public void failed(Throwable cause, int entries) {
        roundSegments = StoreKeeper.isOfWholeStore(cause) ? Math.max(1, Math.min(MAX_ROUND_SEGMENTS, entries)) : 1;
    }
}
