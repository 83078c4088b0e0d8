package io.ottla.storage;

import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.producer.TransactionMarker;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares a segment's transaction index with its batches (safety rule R11). An entry may differ from the one that the batches give, as
 * long as it hides the same records: compaction removes batches and keeps entries. One thread.
 */
public final class TransactionIndexCheck implements SegmentSurvey.Visitor {
    private final ProducerReplay replay;
    private final LogView view;
    private final long baseOffset;
    private final long cleanedTo;
    private final Optional<List<AbortedTransaction>> stored;
    private final Map<Long, AbortedTransaction> storedByMarker = new HashMap<>();
    private final Map<Long, Long> lastMarkerByProducer = new HashMap<>();
    private final List<AbortedTransaction> wanted = new ArrayList<>();
    private final List<AbortedTransaction> rebuilt = new ArrayList<>();
    private final IoThrottle pace;
    private @Nullable ProducerStates producers;
    private final boolean unchanged;
    private boolean inconclusive;

    /** Without a snapshot, a transaction's start below this offset cannot be checked: its first batches may be compacted or deleted. */
    private long unknownBelow = Long.MIN_VALUE;

    /** Below {@code cleanedTo} compaction has removed the aborted records. */
    public TransactionIndexCheck(
            ProducerReplay replay, LogView view, SegmentView segment, long cleanedTo, IoThrottle pace)
            throws IOException {
        this.pace = pace;
        this.replay = replay;
        this.view = view;
        this.baseOffset = segment.baseOffset();
        this.cleanedTo = cleanedTo;
        this.stored = segment.storedAborts();
        this.unchanged = segment.segment().aborted().isUnchanged();
        stored.orElse(List.of()).forEach(entry -> storedByMarker.put(entry.lastOffset(), entry));
    }

    @Override
    public void visit(BatchCursor batch) throws IOException {
        ProducerStates state = batch.isTransactional() ? producers() : null;
        if (state == null) {
            return;
        }
        Optional<TransactionMarker> marker = batch.isControl() ? ProducerReplay.marker(batch) : Optional.empty();
        Optional<AbortedTransaction> derived = ProducerReplay.apply(batch, state);
        if (marker.isPresent()) {
            ended(marker.get(), derived);
            // Forgets the transactions that have ended.
            state.firstUnstableOffset(Long.MAX_VALUE);
        }
    }

    private void ended(TransactionMarker marker, Optional<AbortedTransaction> derived) {
        Long before = lastMarkerByProducer.put(marker.producerId(), marker.offset());
        if (marker.committed()) {
            return;
        }
        Optional<AbortedTransaction> needed = derived.filter(one -> marker.offset() >= cleanedTo);
        Optional<AbortedTransaction> valid = Optional.ofNullable(storedByMarker.get(marker.offset()))
                .filter(entry -> entry.producerId() == marker.producerId() && !hidesMore(entry, before, derived))
                .filter(entry -> needed.map(one -> covers(entry, one)).orElse(true));
        valid.or(() -> needed).ifPresent(wanted::add);
        // The transaction may have an emptied batch left, and compaction keeps its marker only if it has an entry.
        valid.or(() -> derived).ifPresent(rebuilt::add);
    }

    /** Whether the entry starts early enough to hide committed records. {@code markerBefore} is its producer's previous marker here. */
    private boolean hidesMore(
            AbortedTransaction entry, @Nullable Long markerBefore, Optional<AbortedTransaction> derived) {
        if (markerBefore != null) {
            return entry.firstOffset() <= markerBefore;
        }
        return derived.isPresent()
                && entry.firstOffset() < Math.min(baseOffset, derived.get().firstOffset())
                && entry.firstOffset() >= unknownBelow;
    }

    private static boolean covers(AbortedTransaction entry, AbortedTransaction derived) {
        return entry.firstOffset() <= derived.firstOffset() && entry.lastStableOffset() <= derived.lastStableOffset();
    }

    /** Loads the producer state on first use, as most segments have no transaction. Null if the earlier batches cannot be read. */
    private @Nullable ProducerStates producers() {
        if (producers == null && !inconclusive) {
            try {
                producers = replay.stateAt(view, baseOffset, pace).orElse(null);
                inconclusive = producers == null;
                unknownBelow = replay.hasSnapshot(baseOffset)
                        ? unknownBelow
                        : Math.max(cleanedTo, view.segment(0).baseOffset());
            } catch (IOException | StorageException damagedElsewhere) {
                inconclusive = true;
            }
        }
        return producers;
    }

    /** Whether the index could not be checked, because the producer state before the segment is unavailable. */
    public boolean isInconclusive() {
        return inconclusive;
    }

    /** After the last batch: whether the index is wrong, short, missing or unreadable. */
    public boolean isWrong() {
        return !inconclusive && !(unchanged && stored.equals(Optional.of(wanted)));
    }

    /** After the last batch: what a new index should hold. */
    public List<AbortedTransaction> rebuilt() {
        return rebuilt;
    }

    /** After the last batch: whether a transaction that began below this offset is still open. */
    public boolean isOpenBelow(long offset) {
        ProducerStates state = producers();
        return state == null || state.firstUnstableOffset(Long.MAX_VALUE).orElse(offset) < offset;
    }
}
