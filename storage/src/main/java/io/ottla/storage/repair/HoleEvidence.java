package io.ottla.storage.repair;

import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.loading.SegmentInventory;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.repair.LostMarker.Outcome;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentNotes.Covered;
import io.ottla.storage.segment.TransactionIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Derives from the surviving files which transaction markers were in one hole (safety rule R11). An entry in a transaction index proves an
 * abort. A commit needs two proofs: the indexes have their noted checksums and lack the transaction, and a snapshot or a later entry shows
 * that the transaction has ended.
 */
final class HoleEvidence {
    private final Disk disk;
    private final Path directory;
    private final SurveyedSegment part;
    private final DamagedBytes hole;
    private final List<AbortedTransaction> confirmed = new ArrayList<>();
    private final List<AbortedTransaction> unconfirmed = new ArrayList<>();
    private final Map<Long, Long> nextBatchByProducer = new HashMap<>();
    private final Map<Long, Long> openAtSnapshot = new HashMap<>();
    private long snapshotOffset = -1;
    private long confirmedTo;

    /**
     * The outcome of one transaction in the hole.
     *
     * @param lastOffset the highest offset that its marker may have had
     */
    record Verdict(Outcome outcome, long lastOffset) {}

    HoleEvidence(Disk disk, Path directory, SurveyedSegment part, DamagedBytes hole) {
        this.disk = disk;
        this.directory = directory;
        this.part = part;
        this.hole = hole;
        this.confirmedTo = hole.from();
    }

    /** Reads the indexes of the hole's offsets, the batches after it in its segment, and the next snapshot. */
    HoleEvidence read(List<Covered> noted, SegmentInventory files) throws IOException {
        for (Covered range : noted) {
            if (range.baseOffset() <= confirmedTo && confirmedTo < Math.min(range.nextOffset(), part.endOffset())) {
                confirm(range);
            }
        }
        for (Path file : files.transactionIndexes(part.segment().baseOffset(), hole.to())) {
            unconfirmed.addAll(TransactionIndex.parse(content(disk, file)));
        }
        part.walk(
                hole.end(),
                batch -> {
                    if (batch.isTransactional()) {
                        nextBatchByProducer.putIfAbsent(batch.producerId(), batch.baseOffset());
                    }
                },
                later -> {});
        readSnapshot(files.snapshots().tailSet(hole.to()));
        return this;
    }

    private void confirm(Covered range) throws IOException {
        for (String suffix : List.of("", SegmentFiles.LOST)) {
            ByteBuffer entries = content(
                    disk, SegmentFiles.path(directory, range.baseOffset(), SegmentFiles.TRANSACTION_INDEX + suffix));
            if (TransactionIndex.checksumOf(entries) == range.checksum()) {
                confirmed.addAll(TransactionIndex.parse(entries));
                confirmedTo = range.nextOffset();
                return;
            }
        }
    }

    /** Ignores snapshots past the next segment's base offset: a recovery may have written them without the hole's markers. */
    private void readSnapshot(SortedSet<Long> behind) throws IOException {
        for (long offset : behind) {
            Optional<ProducerStates> state =
                    offset <= part.endOffset() ? snapshot(disk, directory, offset) : Optional.empty();
            if (state.isPresent()) {
                snapshotOffset = offset;
                openAtSnapshot.putAll(state.get().openTransactions());
                return;
            }
        }
    }

    /** The producer snapshot at this offset; empty if it is missing or damaged. */
    static Optional<ProducerStates> snapshot(Disk disk, Path directory, long offset) throws IOException {
        ProducerStates state = new ProducerStates(LogDirectoryOptions.DEFAULT.maxReplayedProducers());
        return state.restore(content(disk, SegmentFiles.path(directory, offset, SegmentFiles.SNAPSHOT)))
                ? Optional.of(state)
                : Optional.empty();
    }

    private static ByteBuffer content(Disk disk, Path file) throws IOException {
        try {
            return Io.readFile(disk, file);
        } catch (NoSuchFileException | ReadFailedException lost) {
            return ByteBuffer.allocate(0);
        }
    }

    /** Decides the outcome of a transaction that is open where the hole begins. */
    Verdict judge(long producerId, long firstOffset) {
        Optional<AbortedTransaction> nextAbort = confirmed.stream()
                .filter(entry -> entry.producerId() == producerId && entry.lastOffset() >= hole.from())
                .min(Comparator.comparingLong(AbortedTransaction::lastOffset));
        // An unconfirmed entry counts if its producer id and first offset both match: damage would not cause that.
        Optional<AbortedTransaction> own = nextAbort
                .filter(entry -> entry.firstOffset() <= firstOffset)
                .or(() -> unconfirmed.stream()
                        .filter(entry -> entry.producerId() == producerId && entry.firstOffset() == firstOffset)
                        .filter(entry -> entry.lastOffset() >= hole.from() && entry.lastOffset() < hole.to())
                        .findFirst());
        if (own.isPresent()) {
            long marker = own.get().lastOffset();
            return new Verdict(marker < hole.to() ? Outcome.ABORT : Outcome.OPEN, marker);
        }
        if (nextAbort.isPresent()) {
            return committedBelow(producerId, nextAbort.get().firstOffset());
        }
        long endedBelow = openAtSnapshot.getOrDefault(producerId, snapshotOffset);
        if (snapshotOffset >= 0 && endedBelow <= firstOffset) {
            return new Verdict(Outcome.OPEN, Long.MAX_VALUE);
        }
        return snapshotOffset >= 0 && endedBelow <= confirmedTo
                ? committedBelow(producerId, endedBelow)
                : new Verdict(Outcome.UNKNOWN, hole.to() - 1);
    }

    /**
     * The transaction committed below this offset. It stays open if its producer has a batch between the hole and the offset, because a later
     * marker then commits both parts.
     */
    private Verdict committedBelow(long producerId, long offset) {
        boolean goesOn = nextBatchByProducer.getOrDefault(producerId, offset) < offset;
        return new Verdict(goesOn ? Outcome.OPEN : Outcome.COMMIT, offset - 1);
    }
}
