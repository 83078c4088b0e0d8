package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.producer.ProducerStates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a log from its folder. After a clean shutdown the files are trusted. Otherwise every batch from the recovery
 * point's segment on is checked, the log is truncated at the first damaged one, and indexes, epochs and producer state
 * are rebuilt. Damage in flushed bytes leaves a {@link Hole} instead, and the log goes on behind it.
 *
 * <pre>
 *  segment 0      segment 100    segment 200        segment 300
 * [ believed    ][ believed    ][ checked      XXXX][ set aside]
 *                                ^ recovery ^        ^
 *                                  point     first damage: the file is cut here
 * </pre>
 */
final class LogLoader {
    private static final Logger LOG = LoggerFactory.getLogger(LogLoader.class);

    /** A second's work, or a few. */
    private static final long BYTES_BETWEEN_NEWS = 1L << 30;

    private final LogContext context;
    private final TopicPartition partition;
    private final Path directory;
    private final LogConfig config;
    private final long nowMs;
    private final boolean salvages;
    private final LeaderEpochFile epochFile;
    private final ProducerReplay replay;
    private Optional<LeaderEpochs> epochsFound = Optional.empty();
    private final SealedSegments sealed;
    private final Set<Long> cut = new HashSet<>();
    private long untoldBytes;
    private boolean hasSplit;

    /** The log was committed up to here, and has given up bytes that it cannot read. */
    private long unreadableTo;

    LogLoader(LogContext context, LogOpening opening, LogConfig config, long nowMs) {
        this.context = context;
        this.partition = opening.partition();
        this.directory = opening.directory();
        this.salvages = opening.salvages();
        this.config = config;
        this.nowMs = nowMs;
        this.epochFile = new LeaderEpochFile(context.disk(), directory);
        this.replay = new ProducerReplay(context, directory);
        this.sealed = new SealedSegments(context.disk(), directory);
    }

    /** What is known of the sealed segments of the log that was loaded. */
    SealedSegments sealed() {
        return sealed;
    }

    /** Reads the log; {@code clean} says that everything written was forced to disk and then left alone. */
    LoadedLog load(long recoveryPoint, long checkpointedStart, boolean clean) throws IOException {
        if (salvages) {
            deleteIfUnreadable(epochFile.path());
            deleteIfUnreadable(directory.resolve(SealedSegmentsFile.NAME));
        }
        SegmentInventory inventory = SegmentInventory.read(context, directory);
        if (clean && setAsideReplaced(inventory.segments())) {
            inventory = SegmentInventory.read(context, directory);
        }
        List<Segment> found = inventory.segments();
        if (found.isEmpty() && sealed.lastCut() <= checkpointedStart) {
            return startAt(checkpointedStart);
        }
        SegmentList segments = new SegmentList(
                found.isEmpty()
                        ? List.of(Segment.create(context.handles(), directory, sealed.lastCut(), nowMs))
                        : found);
        int firstToCheck = firstToCheck(segments, inventory, recoveryPoint, clean);
        Optional<Long> cleanEnd = firstToCheck < segments.size()
                ? Optional.empty()
                : segments.active().readTail().filter(end -> recoveryPoint == 0 || endsAt(recoveryPoint, end));
        replay.deleteOldSnapshots(inventory.snapshots(), segments);
        LoadedLog log = cleanEnd.isPresent()
                ? believe(segments, cleanEnd.get())
                : check(segments, Math.min(firstToCheck, segments.size() - 1), clean, recoveryPoint);
        sealed.check(segments, replay, checkpointedStart, cut);
        inventory.deleteLostIndexes(sealed.holesFrom(checkpointedStart));
        return atOrAfter(checkpointedStart, log);
    }

    /** For a file that is rebuilt from the segments when it is missing. */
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

    /** Whether a flush up to this end has left that recovery point, which is one less while the indexes are not forced. */
    private static boolean endsAt(long recoveryPoint, long endOffset) {
        return recoveryPoint == endOffset || recoveryPoint == endOffset - 1;
    }

    /**
     * Leaves a hole in the place of each sealed file that has grown, and returns whether there was one. After a crash that proves
     * nothing, because a compaction may have written the file since its size was noted.
     */
    private boolean setAsideReplaced(List<Segment> segments) throws IOException {
        List<Segment> grown = sealed.grown(segments);
        for (Segment segment : grown) {
            String why = "the segment " + segment.baseOffset() + " is larger than the log has left it, as a file from"
                    + " before a compaction is; its records may have been deleted since, and leave the log";
            new KeptRecords(context, partition, directory, why, nowMs)
                    .exchange(new Segment(context.handles(), directory, segment.baseOffset(), "", Map.of(), nowMs));
        }
        return !grown.isEmpty();
    }

    /** Whether the checkpoint found holds the epochs of the log from its start on, so that it need not be written. */
    boolean isCheckpointed(LoadedLog log) {
        // No file and no epochs say the same: a new log need not write one.
        return fromStart(epochsFound.orElse(LeaderEpochs.EMPTY), log.startOffset())
                .equals(log.epochs());
    }

    /** A tiered log keeps the epochs of the records that have left its disk. */
    private LeaderEpochs fromStart(LeaderEpochs epochs, long localStart) {
        return config.tier().enabled() ? epochs : epochs.truncateFromStart(localStart);
    }

    private LoadedLog believe(SegmentList segments, long endOffset) throws IOException {
        LeaderEpochs epochs = epochsBefore(segments, segments.size());
        ProducerStates producers = replay.load(segments, endOffset);
        return new LoadedLog(segments, epochs, producers, segments.firstOffset(), endOffset, Long.MAX_VALUE);
    }

    private LoadedLog check(SegmentList segments, int first, boolean clean, long recoveryPoint) throws IOException {
        long from = segments.get(first).baseOffset();
        boolean wasForced = clean || segments.floorIndex(recoveryPoint) > first;
        if (wasForced) {
            // What is made anew here is on the disk no sooner than the next flush has forced it.
            context.checkpoints().lowerRecoveryPoint(partition, from);
        }
        // Compaction flushes what it reads, so its checkpoint counts if the recovery point was lost or lowered.
        long flushedTo = clean
                ? Long.MAX_VALUE
                : Math.max(recoveryPoint, context.checkpoints().cleanedTo(partition));
        // Only the snapshots of flushed segments are believed.
        replay.deleteSnapshots(offset -> offset > from
                && (offset > flushedTo
                        || segments.get(segments.floorIndex(offset)).baseOffset() != offset));
        SegmentRecovery recovery =
                new SegmentRecovery(config, epochsBefore(segments, first), replay.load(segments, from));
        long endOffset = from;
        boolean intact = true;
        boolean knowsProducers = true;
        int index = first;
        for (; index < segments.size() && intact && follows(segments, index, endOffset, flushedTo); index++) {
            long base = segments.get(index).baseOffset();
            // A snapshot knows the end of a transaction whose marker is in a hole, or was compacted away.
            Optional<ProducerStates> stored = index > first ? replay.restore(base) : Optional.empty();
            stored.ifPresent(recovery::goOnWith);
            knowsProducers = stored.isPresent() || (knowsProducers && base == endOffset);
            if (index > first
                    && stored.isEmpty()
                    && base == endOffset
                    && (knowsProducers || config.tier().enabled())) {
                keepProducers(recovery.producers(), base);
            }
            intact = recovery.recover(
                    segments.get(index),
                    endOffset,
                    segments.nextOffset(index, Long.MAX_VALUE),
                    new Keeping(segments, index, from, flushedTo, recoveryPoint));
            if (!intact && goesOnBehind(segments, index, flushedTo)) {
                // The later segments may be the last copies of their records (safety rule R11).
                cut.add(base);
                intact = true;
            }
            endOffset = recovery.endOffset();
            tellProgress(segments, first, index);
        }
        replay.deleteSnapshotsAfter(Math.max(from, segments.get(index - 1).baseOffset()));
        setAsideFrom(segments, index, endOffset);
        deleteFrom(segments, index);
        long holeEnd = Math.max(unreadableTo, sealed.lastCut());
        if (holeEnd > endOffset) {
            // A shorter log would pass for whole (safety rule R11).
            cut.add(segments.active().baseOffset());
            sealed.cutAt(holeEnd);
            segments.add(Segment.create(context.handles(), directory, holeEnd, nowMs));
            endOffset = holeEnd;
        }
        segments.refreshViews();
        // An epoch that begins at the end has no record, and tells an election how recent the log is.
        boolean keepsEpochAtEnd = endOffset > 0 && !config.tier().enabled();
        return new LoadedLog(
                segments,
                recovery.epochs().truncateFromEnd(keepsEpochAtEnd ? endOffset + 1 : endOffset),
                recovery.producers(),
                segments.firstOffset(),
                endOffset,
                wasForced || hasSplit ? from : Long.MAX_VALUE);
    }

    /** Whether the damage at the end of this segment is a hole. Otherwise a power failure may have caused it. */
    private boolean goesOnBehind(SegmentList segments, int index, long flushedTo) throws IOException {
        long next = segments.nextOffset(index, Long.MAX_VALUE);
        return index + 1 < segments.size() && (next <= flushedTo || sealed.isCutAt(next));
    }

    /** Acknowledged records may follow the damage in one segment, and this may be their last copy (safety rules R11, R12). */
    private final class Keeping implements SegmentRecovery.Cuts {
        private final SegmentList segments;
        private final int index;
        private final long checkedFrom;
        private final long flushedTo;
        private final long recoveryPoint;

        Keeping(SegmentList segments, int index, long checkedFrom, long flushedTo, long recoveryPoint) {
            this.segments = segments;
            this.index = index;
            this.checkedFrom = checkedFrom;
            this.flushedTo = flushedTo;
            this.recoveryPoint = recoveryPoint;
        }

        /** The checkpoints hold former ends of the log. A clean shutdown that has lost them is believed. */
        @Override
        public boolean confirmsEnd(long offset) {
            DirectoryCheckpoints checkpoints = context.checkpoints();
            return recoveryPoint + 1 >= offset
                    || checkpoints.highWatermark(partition) >= offset
                    || checkpoints.cleanedTo(partition) >= offset
                    || (recoveryPoint == 0 && flushedTo == Long.MAX_VALUE);
        }

        @Override
        public boolean hasEpochs() {
            // A log whose records were all deleted may have stored no epoch, and a crash may bring them back.
            return epochsFound.filter(epochs -> epochs.size() > 0).isPresent();
        }

        @Override
        public boolean isFlushed(long offset) {
            return offset <= flushedTo;
        }

        @Override
        public void before(SegmentView whole, int position, long offset) throws IOException {
            SegmentSplit split = new SegmentSplit(whole, position, offset, segments.nextOffset(index, Long.MAX_VALUE));
            List<Long> runs = split.offsets();
            if (offset >= flushedTo && runs.isEmpty() && split.hasDamagedBytes()) {
                return;
            }
            long holesUpTo = Math.max(flushedTo, sealed.lastCut());
            List<Long> staying = runs.stream().filter(run -> run <= holesUpTo).toList();
            long lostFrom = staying.isEmpty() ? offset : split.endAfter(staying.size());
            boolean isCommitted = lostFrom < flushedTo
                    || (staying.size() < runs.size()
                            && lostFrom < context.checkpoints().highWatermark(partition));
            String why = "the segment " + whole.baseOffset() + " is damaged at offset " + offset + ", and loses "
                    + (staying.isEmpty() ? "its records from there on" : "the damaged records");
            KeptRecords kept = isCommitted && !goesOnBehind(segments, index, flushedTo)
                    ? KeptRecords.ofCutTail(context, partition, directory, why, nowMs)
                    : new KeptRecords(context, partition, directory, why, nowMs);
            kept.copy(whole, position, offset);
            kept.move(List.of());
            if (!staying.isEmpty()) {
                sealed.splitting(staying, segments);
                context.checkpoints().lowerRecoveryPoint(partition, checkedFrom);
                hasSplit = true;
                segments.insertAfter(index, split.write(staying.size(), context, directory, nowMs));
            }
        }

        @Override
        public void unreadable(Segment readable, long offset, ReadFailedException failure) throws IOException {
            if (!salvages) {
                throw failure;
            }
            String why = "the segment " + readable.baseOffset() + " cannot be read at offset " + offset
                    + ", and loses its records from there on";
            new KeptRecords(context, partition, directory, why, nowMs).exchange(readable);
            // Unlike the recovery point, it lies between two batches.
            unreadableTo = context.checkpoints().highWatermark(partition);
        }
    }

    /** A check of a segment begins with its snapshot. So does a tiered log whose earlier segments have left the disk. */
    private void keepProducers(ProducerStates producers, long offset) throws IOException {
        try {
            replay.writeSnapshot(producers, offset);
        } catch (IOException failure) {
            if (!DiskErrors.isOutOfSpace(failure)) {
                throw failure;
            }
        }
    }

    /** Most often little is checked, which takes no time worth telling. */
    private void tellProgress(SegmentList segments, int first, int checked) {
        untoldBytes += segments.get(checked).size();
        if (untoldBytes >= BYTES_BETWEEN_NEWS) {
            untoldBytes = 0;
            LOG.info("{}: checked {} of {} segments", directory, checked - first + 1, segments.size() - first);
        }
    }

    /**
     * Whether the segment continues the log. Rolls, truncations and compactions leave no gap between segments, so a gap means that a power failure
     * took the tail of the previous one. That cannot happen to flushed data: there a gap comes from an older version or from Kafka, and is accepted.
     * So is a gap that was too wide for a follower's segment, and a hole that a truncation has left. {@link SealedSegments} has noted those.
     */
    private boolean follows(SegmentList segments, int index, long endOffset, long flushedTo) throws IOException {
        long base = segments.get(index).baseOffset();
        return base == endOffset
                || (base > endOffset
                        && (base <= flushedTo
                                || sealed.isCutAt(base)
                                || sealed.isGapBetween(segments.get(index - 1), segments.get(index))));
    }

    /** The first segment that cannot be believed: by the recovery point, or because its indexes are missing. */
    private int firstToCheck(SegmentList segments, SegmentInventory inventory, long recoveryPoint, boolean clean)
            throws IOException {
        Set<Long> wrongAborts = sealed.withWrongAborts(segments);
        int first = clean ? segments.size() : segments.floorIndex(recoveryPoint);
        for (int index = 0; index < first; index++) {
            Segment segment = segments.get(index);
            if (segment.size() > 0
                    && (!inventory.hasIndexes(segment.baseOffset()) || wrongAborts.contains(segment.baseOffset()))) {
                LOG.warn(
                        "{}: an index is missing or damaged; rebuilding it",
                        segment.log().path());
                return index;
            }
        }
        return first;
    }

    /** The epochs as the checkpoint tells them, or as the batches of the first so many segments do where there is no intact one. */
    private LeaderEpochs epochsBefore(SegmentList segments, int count) throws IOException {
        epochsFound = epochFile.read();
        if (epochsFound.isPresent()) {
            return epochsFound.get();
        }
        LeaderEpochs epochs = LeaderEpochs.EMPTY;
        for (int index = 0; index < count; index++) {
            epochs = SegmentRecovery.addEpochs(segments.get(index).view(), epochs);
        }
        return epochs;
    }

    /** A power failure leaves such segments, but so does a lost file above an old recovery point (safety rule R12). */
    private void setAsideFrom(SegmentList segments, int first, long endOffset) throws IOException {
        List<Segment> written = IntStream.range(first, segments.size())
                .mapToObj(segments::get)
                .filter(segment -> segment.size() > 0)
                .toList();
        if (!written.isEmpty()) {
            String why =
                    "the log is damaged at offset " + endOffset + " and ends there, without the records from offset "
                            + written.get(0).baseOffset() + " on";
            new KeptRecords(context, partition, directory, why, nowMs).move(written);
        }
    }

    private void deleteFrom(SegmentList segments, int first) throws IOException {
        if (first == segments.size()) {
            return;
        }
        List<Segment> behind = segments.replaceFrom(first - 1, segments.get(first - 1));
        for (int index = behind.size() - 1; index > 0; index--) {
            delete(behind.get(index));
        }
    }

    private LoadedLog atOrAfter(long checkpointedStart, LoadedLog log) throws IOException {
        if (checkpointedStart > log.endOffset()) {
            LOG.warn(
                    "{}: log end offset {} is below log start offset {}; resetting the log to its start offset",
                    directory,
                    log.endOffset(),
                    checkpointedStart);
            deleteFrom(log.segments(), 1);
            delete(log.segments().get(0));
            return startAt(checkpointedStart);
        }
        long first = sealed.holesFrom(checkpointedStart).stream()
                .mapToLong(Hole::from)
                .reduce(log.startOffset(), Math::min);
        long start = Math.max(checkpointedStart, first);
        return new LoadedLog(
                log.segments(),
                fromStart(withEarlierEpochs(log, start), start),
                log.producers(),
                start,
                log.endOffset(),
                log.forcedTo());
    }

    /** A crash may bring deleted records back, whose epochs the checkpoint has dropped. Damage ends the search, and a check finds it. */
    private LeaderEpochs withEarlierEpochs(LoadedLog log, long start) throws IOException {
        LeaderEpochs known = log.epochs();
        if (known.size() == 0 || known.start(0) <= start || config.tier().enabled()) {
            return known;
        }
        SegmentList segments = log.segments();
        LeaderEpochs found = LeaderEpochs.EMPTY;
        for (int index = segments.floorIndex(start); index <= segments.floorIndex(known.start(0) - 1); index++) {
            found = SegmentRecovery.addEpochsBelow(segments.get(index).view(), found, known.start(0), known.epoch(0));
        }
        return LeaderEpochs.of(
                Stream.concat(found.starts().stream(), known.starts().stream()).toList());
    }

    private void delete(Segment segment) throws IOException {
        segment.markGone();
        for (String kind : SegmentFiles.ALL_KINDS) {
            context.disk().delete(SegmentFiles.path(directory, segment.baseOffset(), kind));
        }
    }

    private LoadedLog startAt(long offset) throws IOException {
        // Whatever they tell of is gone.
        sealed.forget();
        if (config.tier().enabled()) {
            epochFile.delete();
        }
        replay.deleteSnapshotsAfter(-1);
        Segment first = Segment.create(context.handles(), directory, offset, nowMs);
        return new LoadedLog(
                new SegmentList(List.of(first)),
                LeaderEpochs.EMPTY,
                new ProducerStates(context.options().maxProducersPerLog()),
                offset,
                offset,
                offset);
    }
}
