package io.ottla.tier.work;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.limits.level.Capability;
import io.ottla.storage.LogView;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.StorageException;
import io.ottla.tier.copy.BackupSource;
import io.ottla.tier.copy.ProgressListener;
import io.ottla.tier.copy.Round;
import io.ottla.tier.copy.Sweep;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.CopyRules;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.state.WholeMarks;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;

/** Keeps the copy of one partition up with its leader's log. It only reads the log. */
final class PartitionCopy implements Rounds.Owner {
    private static final long AT_ONCE = Long.MIN_VALUE / 2;
    private static final String DAMAGED = "the store has lost or damaged an object of its copy";

    private final WorkerHost host;
    private final Place place;
    private final Supplier<Optional<LogView>> log;
    private final Runnable lookAgain;
    private final Rounds rounds;
    private final PartitionSweeps sweeps;

    private WholeMarks marks = WholeMarks.NONE;
    private boolean listed;
    /** The uptime at which the copy last lacked nothing, or its last complete round began. */
    private long waitsSinceMs = AT_ONCE;

    private Optional<String> misfit = Optional.empty();
    private boolean forgotten;
    private Optional<Blockage> shown = Optional.empty();

    record Place(TopicIdPartition id, int leaderEpoch, Copy copy) {}

    private record Listed(Optional<String> misfit, long wholeMs, boolean forgotten) {}

    /** {@code log} is empty while the replica does not lead in this epoch, and may be asked on any thread. */
    PartitionCopy(Shared shared, Janitor janitor, Place place, Supplier<Optional<LogView>> log, Runnable lookAgain) {
        this.host = shared.host();
        this.place = place;
        this.log = log;
        this.lookAgain = lookAgain;
        this.rounds = new Rounds(shared, Lane.BACKUP, this);
        this.sweeps =
                new PartitionSweeps(shared, janitor, place.id(), place.copy().id(), rounds::hasEnded);
    }

    Copy copy() {
        return place.copy();
    }

    void end() {
        rounds.end();
    }

    /** Why this copy cannot go on. */
    Optional<String> misfit() {
        return misfit;
    }

    /** Whether the store has records that the log and the metadata have forgotten, as after a start from older folders. */
    boolean isForgotten() {
        return forgotten;
    }

    /** The copy has all records from before this wall time; 0 if no such time is known. */
    long wholeMs() {
        TierPointer pointer = sweeps.pointer();
        return listed && misfit.isEmpty() && pointer.manifest().isPresent() ? marks.wholeMs(pointer.next()) : 0;
    }

    /**
     * Begins what is due. Returns whether a flush still waits.
     *
     * @param flushTo an operator waits for the offsets below this one, and for the log start; or -1
     */
    boolean look(BackupTopic topic, long flushTo) {
        TierPointer pointer = sweeps.pointer();
        Situation now = new Situation(topic.stored(), pointer, Optional.empty(), false);
        long wallMs = host.wallMs();
        Optional<LogView> seen = log.get();
        if (seen.isEmpty()) {
            return true;
        }
        LogView view = seen.get();
        misfit = misfit.or(() -> CopyRules.divergence(view, pointer))
                .or(() -> sweeps.objection().map(PartitionCopy::ofObjection))
                .or(() -> sweeps.loss(pointer));
        marks = marks.with(wallMs, view.logEndOffset()).storedTo(pointer.next());
        boolean renews = topic.stored().config().isCompacted() && renews(topic, view, pointer);
        boolean startMoved = view.logStartOffset() > pointer.start();
        if (!renews && !startMoved && view.logEndOffset() <= pointer.next()) {
            waitsSinceMs = host.uptimeMs();
        }
        boolean flushes = flushTo >= 0 && (flushTo > pointer.next() || startMoved);
        boolean hasWork = renews || startMoved || view.lastStableOffset() > pointer.next();
        boolean due = pointer.manifest()
                        .filter(name -> name.topicHash() == topic.stored().hash())
                        .isEmpty()
                || (hasWork && (flushes || hasWaited(topic, view, pointer)));
        if (misfit.isEmpty()) {
            sweeps.look(now);
            if (rounds.isReady()) {
                if (!listed) {
                    list(pointer);
                } else if (due && view.lastStableOffset() >= pointer.end()) {
                    round(topic, now, view, renews);
                } else {
                    rounds.rest();
                }
            }
        }
        shown = rounds.blockage(due || misfit.isPresent())
                .or(() -> view.lastStableOffset() <= pointer.next() ? rounds.openTransaction(view) : Optional.empty());
        return flushes;
    }

    private boolean hasWaited(BackupTopic topic, LogView view, TierPointer pointer) {
        return host.uptimeMs() - waitsSinceMs
                        >= CopyRules.waitMs(
                                topic.stored().config(), topic.settings().intervalMs())
                || view.estimateBytesFrom(pointer.next()) - view.estimateBytesFrom(view.lastStableOffset())
                        >= CopyRules.ROUND_BYTES;
    }

    /** A mirror gets a new leader epoch when it is emptied and copied again, and that may drop keys without a tombstone. */
    private boolean renews(BackupTopic topic, LogView view, TierPointer pointer) {
        return CopyRules.hasOutgrown(
                        view,
                        pointer.totals(),
                        topic.settings().keepMs(),
                        topic.settings().intervalMs(),
                        host.wallMs())
                || (topic.mirrored()
                        && pointer.manifest()
                                .filter(name -> name.isWrittenBy(place.leaderEpoch() - 1))
                                .isPresent());
    }

    /** Safety rule T13. */
    private void list(TierPointer pointer) {
        rounds.list(indexes -> listed(indexes, pointer), found -> {
            listed = true;
            misfit = misfit.or(found::misfit);
            forgotten = found.forgotten();
            marks = marks.from(found.wholeMs(), pointer.next());
            return 0;
        });
    }

    private Listed listed(Indexes indexes, TierPointer pointer) throws IOException {
        StoreHistory history = new Sweep(indexes, sweeps.folder(), sweeps::pointer, sweeps::leader).history();
        Optional<String> objection = history.objection(pointer, 0).map(PartitionCopy::ofObjection);
        Optional<String> lack = Optional.empty();
        if (history.otherOwner().isEmpty() && history.newestVersion() > pointer.version()) {
            // The metadata may have forgotten this round, and the log its records.
            TierPointer newer =
                    indexes.catalog(history.newest().orElseThrow().key()).pointer();
            lack = CopyRules.divergence(log.get().orElseThrow(ProgressListener.Voided::new), newer);
            objection = lack.isPresent() ? lack : objection;
        }
        Optional<ManifestName> name = objection.isEmpty() ? pointer.manifest() : Optional.empty();
        return new Listed(
                objection,
                name.isPresent()
                        ? indexes.catalog(name.get()).manifest().wholeMs().orElse(0L)
                        : 0,
                lack.isPresent());
    }

    /** Without the remedy, which is for tiered topics. */
    private static String ofObjection(String objection) {
        return objection.split("[;.] ", 2)[0];
    }

    private void round(BackupTopic topic, Situation now, LogView view, boolean renews) {
        TopicIdPartition id = place.id();
        TopicFacts facts = topic.stored()
                .facts()
                .as(new TopicFacts.Backup(id.topicId(), place.copy().keyId()));
        LogConfig config = topic.stored().config();
        BackupSource source = new BackupSource(
                log,
                config,
                topic.settings().keys().find(place.copy().keyId()),
                renews,
                host.image().allows(Capability.WHOLE_BACKUP),
                marks,
                host::wallMs);
        long beganMs = host.uptimeMs();
        rounds.round(
                new Round.Task(
                        sweeps.folder(),
                        place.leaderEpoch(),
                        now.pointer(),
                        facts,
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        host.wallMs()),
                round -> round.backUp(source),
                next -> new TierChange.Publish(
                        id.topicId(),
                        id.partition(),
                        place.leaderEpoch(),
                        next,
                        Optional.of(place.copy().id())),
                (result, abandoned) -> {
                    boolean goesOn = result.pointer().next() < view.lastStableOffset()
                            && result.pointer().next() > now.pointer().next();
                    waitsSinceMs = goesOn ? AT_ONCE : beganMs;
                    sweeps.committed(now, result, abandoned);
                });
    }

    @Override
    public void lookAgain() {
        lookAgain.run();
    }

    @Override
    public Optional<Blockage> shown() {
        return shown;
    }

    @Override
    public void failed(Throwable cause, int entries) {
        if (cause instanceof StorageException) {
            host.suspect(place.id(), sweeps.pointer().next());
        } else if (cause instanceof StoreException && !StoreKeeper.isOfWholeStore(cause)) {
            misfit = Optional.of(DAMAGED);
        }
    }
}
