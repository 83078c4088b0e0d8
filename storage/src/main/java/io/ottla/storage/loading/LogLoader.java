package io.ottla.storage.loading;

import static io.ottla.storage.recovery.Range.OPEN_END;

import io.ottla.storage.LoadedLog;
import io.ottla.storage.LogContext;
import io.ottla.storage.LogNotes;
import io.ottla.storage.LogOpening;
import io.ottla.storage.ProducerReplay;
import io.ottla.storage.SealedSegments;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.earlier.TemporaryNames;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.recovery.Range;
import io.ottla.storage.recovery.RecoveryCase;
import io.ottla.storage.recovery.RecoveryCase.Result;
import io.ottla.storage.recovery.RecoveryPlan;
import io.ottla.storage.recovery.Trust;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentList;
import io.ottla.storage.segment.SegmentNotes;
import io.ottla.storage.segment.SegmentNotes.Aborts;
import io.ottla.storage.segment.SegmentNotes.Whole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a log from its folder, once:
 *
 * <ol>
 *   <li>A {@link SegmentInventory} finishes or discards the work that a crash has interrupted.
 *   <li>A {@link LogSurvey} reads the segments from the recovery point on. After a clean shutdown it reads only the last batches.
 *   <li>A {@link RecoveryPlan} decides each range.
 *   <li>The plan's holes and gaps are noted, and a {@link LogRecovery} changes the files.
 *   <li>The segments that were read get new indexes, and give the leader epochs and the producers.
 * </ol>
 */
public final class LogLoader {
    private static final Logger LOG = LoggerFactory.getLogger(LogLoader.class);

    private final LogContext context;
    private final LogOpening opening;
    private final Path directory;
    private final LogConfig config;
    private final long nowMs;
    private final LeaderEpochFile epochFile;
    private final ProducerReplay replay;
    private final LogNotes notes;
    private final SealedSegments sealed;
    private final Trust trust;
    private final Optional<LeaderEpochs> storedEpochs;

    /** The base offset of the first segment that is read whole; {@code Long.MAX_VALUE} if none is. */
    private long readFrom = Long.MAX_VALUE;

    public LogLoader(LogContext context, LogOpening opening, LogConfig config, long nowMs) throws IOException {
        this.context = context;
        this.opening = opening;
        this.directory = opening.directory();
        this.config = config;
        this.nowMs = nowMs;
        this.epochFile = new LeaderEpochFile(context.disk(), directory);
        this.replay = new ProducerReplay(context, directory);
        if (opening.salvages()) {
            for (String name : List.of(LeaderEpochFile.NAME, LogNotes.NAME, TemporaryNames.SEGMENTS)) {
                deleteIfUnreadable(directory.resolve(name));
            }
        }
        this.notes = new LogNotes(context.disk(), directory);
        this.sealed = new SealedSegments(notes, directory);
        this.storedEpochs = epochFile.read();
        this.trust = Trust.of(
                opening.clean(),
                opening.startOffset(),
                opening.recoveryPoint(),
                context.checkpoints().highWatermark(opening.partition()),
                context.checkpoints().cleanedTo(opening.partition()),
                notes.segments().map(SegmentNotes::lastHoleEnd).orElse(0L));
    }

    public LoadedLog load() throws IOException {
        SegmentInventory inventory = SegmentInventory.read(context, directory);
        List<Segment> files = inventory.segments();
        if (files.isEmpty() && trust.lastHoleEnd() <= trust.logStart()) {
            return startEmpty();
        }
        List<Segment> found = files.isEmpty() ? List.of(create(trust.lastHoleEnd())) : files;
        SegmentList before = new SegmentList(found);
        RecoveryPlan plan = plan(before, inventory);
        LogRecovery recovery = new LogRecovery(context, opening, nowMs);
        if (plan.has(RecoveryCase.BELOW_START)) {
            recovery.apply(plan, found);
            return startEmpty();
        }
        replay.deleteOldSnapshots(inventory.snapshots(), before);
        SegmentNotes planned = note(plan, before);
        boolean rewritesFlushed = readFrom < Long.MAX_VALUE && distrust(plan, before);
        SegmentList segments = new SegmentList(recovery.apply(plan, found));
        Indexed indexed = readFrom < Long.MAX_VALUE
                ? index(segments, plan.endOffset())
                : new Indexed(epochsBefore(segments, segments.size()), replay.load(segments, plan.endOffset()));
        sealed.recovered(planned, holes(plan, planned, segments), segments);
        sealed.forgetHolesBelow(trust.logStart());
        List<Hole> holes = sealed.holesFrom(trust.logStart());
        inventory.deleteLostIndexes(holes);
        long start =
                Math.max(trust.logStart(), holes.stream().map(Hole::from).reduce(segments.firstOffset(), Math::min));
        LeaderEpochs epochs = fromStart(withEarlierEpochs(indexed.epochs(), segments, start), start);
        return loaded(
                segments,
                new Indexed(epochs, indexed.producers()),
                start,
                plan.endOffset(),
                rewritesFlushed ? readFrom : Long.MAX_VALUE);
    }

    private record Indexed(LeaderEpochs epochs, ProducerStates producers) {}

    private RecoveryPlan plan(SegmentList segments, SegmentInventory inventory) throws IOException {
        LogSurvey survey = new LogSurvey(
                notes.segments(), trust, segments.firstOffset(), knownEpoch().orElse(Integer.MAX_VALUE));
        int firstUnflushed = opening.clean() ? segments.size() : segments.floorIndex(opening.recoveryPoint());
        Set<Long> wrongAborts = withWrongAborts(segments);
        for (int index = 0; index < segments.size(); index++) {
            Segment segment = segments.get(index);
            long base = segment.baseOffset();
            long next = segments.nextOffset(index, OPEN_END);
            if (opening.clean() && survey.hasGrown(segment)) {
                readFrom = next == OPEN_END ? Math.min(readFrom, base) : readFrom;
                survey.reject(segment, next);
                continue;
            }
            boolean isTrusted = index < firstUnflushed && base < readFrom;
            if (isTrusted && segment.size() > 0 && (!inventory.hasIndexes(base) || wrongAborts.contains(base))) {
                LOG.warn(
                        "{}: an index is missing or damaged; rebuilding it",
                        segment.log().path());
                isTrusted = false;
            }
            Optional<Long> end =
                    isTrusted && next == OPEN_END ? segment.readTail().filter(this::isFlushedEnd) : Optional.empty();
            if (end.isPresent()) {
                survey.trustLast(segment, end.get());
            } else if (isTrusted && next != OPEN_END) {
                survey.trust(segment, next);
            } else {
                readFrom = Math.min(readFrom, base);
                survey.read(segment, next);
            }
        }
        RecoveryPlan plan = RecoveryPlan.of(survey.ranges(), trust);
        for (RecoveryPlan.Step step : plan.steps()) {
            Optional<IOException> failure = survey.readFailure(step.range().segment());
            if (failure.isPresent() && !opening.salvages() && step.of().result() != Result.DROPPED) {
                // The read error may be temporary, and this may be the only copy of the records.
                throw failure.get();
            }
        }
        return plan;
    }

    /** Whether this end offset matches the recovery point, which is one less while the indexes are not fsynced. */
    private boolean isFlushedEnd(long endOffset) {
        long point = opening.recoveryPoint();
        return (point == 0 || point == endOffset || point == endOffset - 1) && trust.lastHoleEnd() <= endOffset;
    }

    /** The newest checkpointed epoch. An empty checkpoint proves nothing: a crash may restore records that were all deleted. */
    private Optional<Integer> knownEpoch() {
        return storedEpochs.filter(epochs -> epochs.size() > 0).map(epochs -> epochs.epoch(epochs.size() - 1));
    }

    /** The offsets of the segments whose transaction index is missing or has changed. */
    private Set<Long> withWrongAborts(SegmentList segments) throws IOException {
        Set<Long> wrong = new HashSet<>();
        for (Aborts had : notes.segments().map(SegmentNotes::aborts).orElse(List.of())) {
            Segment segment = segments.get(segments.floorIndex(had.baseOffset()));
            if (segment.baseOffset() == had.baseOffset()
                    && segment.size() == had.bytes()
                    && segment.aborted().checksum() != had.checksum()) {
                wrong.add(had.baseOffset());
            }
        }
        return wrong;
    }

    /** Stores the planned holes and gaps. The recovery point may drop below them, and the next recovery must not truncate there. */
    private SegmentNotes note(RecoveryPlan plan, SegmentList segments) throws IOException {
        SegmentNotes known = notes.segments().orElse(SegmentNotes.startingAt(segments.firstOffset()));
        List<Range> gaps = plan.ranges(Result.GAP);
        if (notes.segments().isEmpty() && !gaps.isEmpty()) {
            LOG.warn(
                    "{}: the log has no notes, and lacks the offsets {} to {}. This gap and {} others are taken for compacted."
                            + " Unless the log comes from Kafka or was compacted, those records are lost",
                    directory,
                    gaps.get(0).from(),
                    gaps.get(0).to() - 1,
                    gaps.size() - 1);
        }
        Set<Long> holeEnds = new HashSet<>(known.holeEnds());
        plan.ranges(Result.HOLE).forEach(hole -> holeEnds.add(hole.to()));
        SegmentNotes planned = known.withHoleEnds(holeEnds)
                .withGapsBehind(gaps.stream()
                        .map(gap -> new Whole(gap.segment(), gap.end(), gap.to()))
                        .toList());
        try {
            if (readFrom < Long.MAX_VALUE && !planned.equals(known)) {
                notes.setSegmentsDurably(planned);
            }
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
        }
        return planned;
    }

    /** Deletes the snapshots that may be wrong. If flushed files are about to be rebuilt, lowers the recovery point and returns true. */
    private boolean distrust(RecoveryPlan plan, SegmentList segments) throws IOException {
        boolean lowers = opening.clean()
                || segments.get(segments.floorIndex(opening.recoveryPoint())).baseOffset() > readFrom
                || plan.has(RecoveryCase.DAMAGED_RECORDS);
        if (lowers) {
            context.checkpoints().lowerRecoveryPoint(opening.partition(), readFrom);
        }
        replay.deleteSnapshots(offset -> offset > readFrom
                && (offset > trust.flushedTo()
                        || segments.get(segments.floorIndex(offset)).baseOffset() != offset));
        return lowers;
    }

    private Indexed index(SegmentList segments, long endOffset) throws IOException {
        int first = segments.floorIndex(readFrom);
        SegmentIndexer indexer = new SegmentIndexer(
                config, epochsBefore(segments, first), knownEpoch().isPresent() ? trust.flushedTo() : 0);
        ProducerStates producers = replay.load(segments, readFrom);
        boolean knowsProducers = true;
        long end = readFrom;
        for (int index = first; index < segments.size(); index++) {
            Segment segment = segments.get(index);
            long base = segment.baseOffset();
            // Prefer the snapshot: it reflects markers that are in a hole or were compacted away.
            Optional<ProducerStates> stored = index > first ? replay.restore(base) : Optional.empty();
            producers = stored.orElse(producers);
            knowsProducers = stored.isPresent() || (knowsProducers && base == end);
            if (index > first
                    && stored.isEmpty()
                    && base == end
                    && (knowsProducers || config.tier().enabled())) {
                keepProducers(producers, base);
            }
            end = indexer.index(segment, producers);
            writeIndexes(segment, index + 1 == segments.size());
        }
        replay.deleteSnapshotsAfter(segments.active().baseOffset());
        if (end < endOffset) {
            segments.add(create(endOffset));
        }
        segments.refreshViews();
        // An epoch that starts at the log end has no records, but shows an election how recent the log is.
        boolean keepsEpochAtEnd = endOffset > 0 && !config.tier().enabled();
        return new Indexed(indexer.epochs().truncateFromEnd(keepsEpochAtEnd ? endOffset + 1 : endOffset), producers);
    }

    /** Writes the snapshot at a base offset. A segment check starts from it, and so does a tiered log without the earlier segments. */
    private void keepProducers(ProducerStates producers, long offset) throws IOException {
        try {
            replay.writeSnapshot(producers, offset);
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
        }
    }

    /** On a full disk the active segment keeps its index entries in memory until it is rolled or closed. */
    private static void writeIndexes(Segment segment, boolean active) throws IOException {
        try {
            segment.flushIndexes();
        } catch (IOException failure) {
            if (!active || !DiskErrors.isOutOfSpace(failure)) {
                throw failure;
            }
        }
    }

    /** The holes after recovery. Damage that the notes already list stays within its file; any other hole lies between segments. */
    private List<Hole> holes(RecoveryPlan plan, SegmentNotes known, SegmentList segments) throws IOException {
        List<Hole> holes = new ArrayList<>();
        for (Range range : plan.ranges(Result.HOLE)) {
            Hole.DamagedBytes noted = Hole.DamagedBytes.of(range);
            holes.add(
                    range.finding() == Range.Finding.KNOWN_DAMAGE
                                    && known.damaged().contains(noted)
                            ? noted
                            : replay.missing(segments, range.from(), range.to()));
        }
        return holes;
    }

    /** The checkpointed epochs. Without an intact checkpoint, reads them from the first {@code count} segments. */
    private LeaderEpochs epochsBefore(SegmentList segments, int count) throws IOException {
        LeaderEpochs epochs = storedEpochs.orElse(LeaderEpochs.EMPTY);
        for (int index = 0; index < count && storedEpochs.isEmpty(); index++) {
            epochs = SegmentIndexer.addEpochs(segments.get(index).view(), epochs, Long.MAX_VALUE, Integer.MAX_VALUE);
        }
        return epochs;
    }

    /** Adds the epochs of deleted records that a crash has brought back. The checkpoint no longer has those epochs. */
    private LeaderEpochs withEarlierEpochs(LeaderEpochs known, SegmentList segments, long start) throws IOException {
        if (known.size() == 0 || known.start(0) <= start || config.tier().enabled()) {
            return known;
        }
        LeaderEpochs found = LeaderEpochs.EMPTY;
        for (int index = segments.floorIndex(start); index <= segments.floorIndex(known.start(0) - 1); index++) {
            found = SegmentIndexer.addEpochs(segments.get(index).view(), found, known.start(0), known.epoch(0));
        }
        return LeaderEpochs.of(
                Stream.concat(found.starts().stream(), known.starts().stream()).toList());
    }

    /** Drops the epochs below the local start offset, except in a tiered log, which still serves those records. */
    private LeaderEpochs fromStart(LeaderEpochs epochs, long localStart) {
        return config.tier().enabled() ? epochs : epochs.truncateFromStart(localStart);
    }

    private LoadedLog startEmpty() throws IOException {
        long offset = trust.logStart();
        sealed.forget();
        if (config.tier().enabled()) {
            epochFile.delete();
        }
        replay.deleteSnapshotsAfter(-1);
        Indexed nothing = new Indexed(
                LeaderEpochs.EMPTY, new ProducerStates(context.options().maxReplayedProducers()));
        return loaded(new SegmentList(List.of(create(offset))), nothing, offset, offset, offset);
    }

    private LoadedLog loaded(SegmentList segments, Indexed indexed, long start, long end, long forcedTo) {
        // A missing checkpoint means no epochs, so a new log need not write one.
        boolean areEpochsStored =
                fromStart(storedEpochs.orElse(LeaderEpochs.EMPTY), start).equals(indexed.epochs());
        return new LoadedLog(
                segments, notes, sealed, indexed.epochs(), areEpochsStored, indexed.producers(), start, end, forcedTo);
    }

    private Segment create(long baseOffset) throws IOException {
        return Segment.create(context.handles(), directory, baseOffset, nowMs);
    }

    /** Use only for a file that is rebuilt from the segments when it is missing. */
    private void deleteIfUnreadable(Path file) throws IOException {
        try {
            if (context.disk().exists(file)) {
                Io.readFile(context.disk(), file);
            }
        } catch (ReadFailedException failure) {
            LOG.warn("{}; rebuilding the file", failure.getMessage());
            context.disk().delete(file);
        }
    }
}
