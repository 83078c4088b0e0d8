package io.ottla.http.rest.stream.feed;

import io.ottla.http.rest.format.SharedRecord;
import io.ottla.http.rest.stream.position.Gap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a stream's client is yet to learn beside the records in its {@link Feed}: how far it has got, and its gap. Not thread-safe. */
final class Progress {
    private final Map<Integer, Long> passed = new HashMap<>();
    private final Map<Integer, Integer> epochs = new HashMap<>();
    private final Map<Integer, Gap.Move> moves = new TreeMap<>();
    private Gap.Cause cause = Gap.Cause.RECORDS_GONE;
    private long tombstoneMs = Long.MAX_VALUE;

    /** Since when the stream may lack a tombstone; {@code Long.MAX_VALUE} while it is at the end, or has been told. */
    private long behindSinceMs = Long.MAX_VALUE;

    private boolean isAtEnd;

    /** A gap follows the buffered records, so none may be added until it is taken. */
    boolean hasGap() {
        return !moves.isEmpty();
    }

    boolean isEmpty() {
        return passed.isEmpty() && moves.isEmpty();
    }

    /** A position that stayed behind markers or other keys would later seem to have missed records. */
    void reached(Cursor cursor, @Nullable SharedRecord lastBuffered) {
        int partition = cursor.partition().partition();
        if (lastBuffered != null
                && lastBuffered.record().partition() == partition
                && lastBuffered.record().offset() + 1 == cursor.next()) {
            passed.remove(partition);
        } else {
            passed.put(partition, cursor.next());
        }
    }

    /** The log has had the records before the cursor in this leader epoch. */
    void raiseEpoch(Cursor cursor, int epoch) {
        if (cursor.raiseEpoch(epoch)) {
            epochs.put(cursor.partition().partition(), epoch);
        }
    }

    /** The log has nothing where the cursor stands, so it goes on at this offset. */
    void move(Cursor cursor, long offset) {
        int partition = cursor.partition().partition();
        long next = Math.min(offset, cursor.end());
        if (next != cursor.next()) {
            moves.merge(
                    partition,
                    new Gap.Move(partition, cursor.next(), next),
                    (first, later) -> new Gap.Move(partition, first.offset(), next));
            cause = Gap.Cause.RECORDS_GONE;
            cursor.moveTo(next);
        }
    }

    void setAtEnd(boolean atEnd, long nowMs) {
        isAtEnd = atEnd;
        behindSinceMs = atEnd ? Long.MAX_VALUE : nowMs;
    }

    void watch(ReaderPool.Tombstones tombstones) {
        tombstoneMs = tombstones.keptMs();
        behindSinceMs = tombstones.wholeAtMs();
    }

    /** The records after the cursor were fetched late. There is one gap if compaction may have removed a tombstone among them. */
    void fetchedLate(Cursor cursor, long nowMs) {
        if (nowMs - behindSinceMs > tombstoneMs && !hasGap()) {
            int partition = cursor.partition().partition();
            moves.put(partition, new Gap.Move(partition, cursor.next(), cursor.next()));
            cause = Gap.Cause.DELETIONS_EXPIRED;
            behindSinceMs = Long.MAX_VALUE;
        }
    }

    /** The batch of these records. What follows the buffered records goes with the last of them. */
    Batch take(List<SharedRecord> records, boolean areLast) {
        Map<Integer, Integer> raised = Map.copyOf(epochs);
        epochs.clear();
        if (!areLast) {
            return new Batch(raised, records, Map.of(), false, Optional.empty());
        }
        Optional<Gap> gap = hasGap() ? Optional.of(new Gap(cause, List.copyOf(moves.values()))) : Optional.empty();
        Batch last = new Batch(raised, records, Map.copyOf(passed), isAtEnd, gap);
        passed.clear();
        moves.clear();
        return last;
    }
}
