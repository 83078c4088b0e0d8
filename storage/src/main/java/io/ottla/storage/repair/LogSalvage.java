package io.ottla.storage.repair;

import io.ottla.storage.LogContext;
import io.ottla.storage.LogNotes;
import io.ottla.storage.ProducerReplay;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.loading.LogSurvey;
import io.ottla.storage.loading.SegmentInventory;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.recovery.Range;
import io.ottla.storage.recovery.RecoveryCase;
import io.ottla.storage.recovery.RecoveryPlan;
import io.ottla.storage.recovery.Trust;
import io.ottla.storage.repair.LostMarker.Outcome;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentList;
import io.ottla.storage.segment.SegmentNotes;
import io.ottla.storage.segment.SegmentNotes.Covered;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Removes the holes of a closed log by accepting the loss of their records (safety rule R11). Every intact batch stays, and every transaction
 * keeps its outcome. An impossible salvage throws {@link IllegalArgumentException} before any change. One thread.
 */
public final class LogSalvage {
    private final LogContext context;
    private final TopicPartition partition;
    private final Path directory;
    private final Map<Long, Outcome> stated;
    private final SegmentInventory files;
    private final LogNotes notes;
    private final LeaderEpochs epochs;
    private final List<SurveyedSegment> parts = new ArrayList<>();
    private final Map<Hole, HoleFilling> fillings = new LinkedHashMap<>();
    private final Map<Long, ByteBuffer> correctedSnapshots = new LinkedHashMap<>();
    private long lastTimestampMs = -1;
    private int lastEpoch;

    /** The offsets {@code [from, to)} are lost, and these transactions had their markers there. */
    public record Loss(long from, long to, List<LostMarker> markers) {}

    private LogSalvage(LogContext context, TopicPartition partition, Path folder, Map<Long, Outcome> stated)
            throws IOException {
        this.context = context;
        this.partition = partition;
        this.directory = folder;
        this.stated = stated;
        this.files = SegmentInventory.list(context, directory);
        this.notes = new LogNotes(context.disk(), directory);
        this.epochs = new LeaderEpochFile(context.disk(), directory).read().orElse(LeaderEpochs.EMPTY);
    }

    /**
     * Reads the whole log, and changes nothing.
     *
     * @param clean whether the node was shut down cleanly
     * @param stated the outcomes of the transactions that the files cannot decide, by their first offsets
     */
    public static LogSalvage plan(
            LogContext context, TopicPartition partition, Path folder, boolean clean, Map<Long, Outcome> stated)
            throws IOException {
        LogSalvage salvage = new LogSalvage(context, partition, folder, stated);
        salvage.survey(clean);
        salvage.decide();
        return salvage;
    }

    private void survey(boolean clean) throws IOException {
        List<Segment> segments = files.segments();
        if (segments.isEmpty()) {
            throw new IllegalArgumentException(directory + " has no segment");
        }
        SegmentList all = new SegmentList(segments);
        // Only flushed holes may be salvaged, so plan as after a clean shutdown.
        Trust trust = Trust.of(true, context.checkpoints().logStart(partition), 0, 0, 0, 0);
        LogSurvey survey = new LogSurvey(notes.segments(), trust, all.firstOffset(), Integer.MAX_VALUE);
        for (int index = 0; index < all.size(); index++) {
            survey.read(all.get(index), all.nextOffset(index, Range.OPEN_END));
        }
        List<DamagedBytes> holes = RecoveryPlan.of(survey.ranges(), trust).ranges(RecoveryCase.Result.HOLE).stream()
                .map(DamagedBytes::of)
                .toList();
        if (!holes.isEmpty() && holes.get(0).from() < all.firstOffset()) {
            Segment lost =
                    new Segment(context.handles(), directory, holes.get(0).from(), "", Map.of(), 0);
            parts.add(new SurveyedSegment(lost, all.firstOffset(), holes.subList(0, 1)));
            // Retention by time would be held up by a segment without a timestamp.
            lastTimestampMs = 0;
        }
        for (int index = 0; index < all.size(); index++) {
            long base = all.get(index).baseOffset();
            List<DamagedBytes> own =
                    holes.stream().filter(hole -> hole.segment() == base).toList();
            parts.add(new SurveyedSegment(all.get(index), all.nextOffset(index, Range.OPEN_END), own));
        }
        long flushedTo = clean ? Long.MAX_VALUE : context.checkpoints().recoveryPoint(partition);
        if (files.hasSwap() || holes.stream().anyMatch(hole -> hole.to() > flushedTo)) {
            throw new IllegalArgumentException(
                    directory + " has not been recovered since a crash; start the node, and stop it again");
        }
    }

    private void decide() throws IOException {
        ProducerStates state = new ProducerStates(context.options().maxReplayedProducers());
        List<Covered> covered = notes.segments().map(SegmentNotes::covered).orElse(List.of());
        for (SurveyedSegment part : parts) {
            long base = part.segment().baseOffset();
            ProducerStates stored =
                    HoleEvidence.snapshot(context.disk(), directory, base).orElse(state);
            boolean fits = state.openTransactions()
                            .entrySet()
                            .containsAll(stored.openTransactions().entrySet())
                    && !stated.containsValue(Outcome.OPEN);
            if (fillings.isEmpty() || fits) {
                // Use the snapshot, as the next start will: it covers batches that were compacted or deleted.
                state = stored;
            } else if (!stored.openTransactions().equals(state.openTransactions())) {
                correctedSnapshots.put(base, state.snapshot());
            }
            ProducerStates producers = state;
            part.walk(
                    0,
                    batch -> {
                        ProducerReplay.apply(batch, producers);
                        // Forgets the transactions that have ended.
                        producers.firstUnstableOffset(Long.MAX_VALUE);
                        lastTimestampMs = batch.maxTimestamp();
                        lastEpoch = batch.leaderEpoch();
                    },
                    hole -> fill(part, hole, producers, covered));
            part.segment().evict();
        }
        for (long first : stated.keySet()) {
            if (markers().stream().noneMatch(marker -> marker.stated() && marker.firstOffset() == first)) {
                throw new IllegalArgumentException("no transaction with an unknown outcome begins at offset " + first);
            }
        }
    }

    private void fill(SurveyedSegment part, DamagedBytes hole, ProducerStates producers, List<Covered> covered)
            throws IOException {
        int before = lastEpoch;
        HoleFilling filling = new HoleFilling(
                hole, lastTimestampMs, offset -> epochs.epochOf(offset).orElse(before));
        long nextHole = part.holes().stream()
                .mapToLong(Hole::from)
                .filter(from -> from >= hole.to())
                .findFirst()
                .orElse(Long.MAX_VALUE);
        filling.decide(
                producers,
                new HoleEvidence(context.disk(), directory, part, hole).read(covered, files),
                stated,
                nextHole);
        fillings.put(hole, filling);
    }

    /** The holes, in order. */
    public List<Loss> losses() {
        return fillings.entrySet().stream()
                .map(one -> new Loss(
                        one.getKey().from(), one.getKey().to(), one.getValue().transactions()))
                .toList();
    }

    private List<LostMarker> markers() {
        return losses().stream().flatMap(loss -> loss.markers().stream()).toList();
    }

    /** The first offsets of the transactions whose outcome the operator has to state. */
    public List<Long> undecided() {
        return markers().stream()
                .filter(marker -> marker.outcome() == Outcome.UNKNOWN)
                .map(LostMarker::firstOffset)
                .distinct()
                .toList();
    }

    /** Replaces the damaged segments. The next start rebuilds the indexes. Returns the stray folder, if there were damaged bytes to keep. */
    public Optional<Path> execute(long nowMs) throws IOException {
        if (!undecided().isEmpty()) {
            throw new IllegalArgumentException(
                    "the outcome is unknown of the transactions that begin at " + undecided());
        }
        List<SurveyedSegment> damaged =
                parts.stream().filter(part -> !part.holes().isEmpty()).toList();
        SalvagedSegments salvaged = new SalvagedSegments(context.disk(), directory, damaged, fillings);
        Optional<Path> stray = salvaged.keepDamage(
                context.root().resolve(PartitionFolder.strayName(partition, Instant.ofEpochMilli(nowMs))));
        salvaged.replace(notes, correctedSnapshots);
        return stray;
    }
}
