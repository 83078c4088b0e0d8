package io.ottla.storage.recovery;

import static io.ottla.storage.recovery.Trust.Place.COMMITTED;
import static io.ottla.storage.recovery.Trust.Place.FLUSHED;
import static io.ottla.storage.recovery.Trust.Place.PARTLY_FLUSHED;
import static io.ottla.storage.recovery.Trust.Place.UNFLUSHED;

import io.ottla.storage.recovery.Range.Finding;
import io.ottla.storage.recovery.Range.Note;
import io.ottla.storage.recovery.Trust.Place;
import java.util.Arrays;
import java.util.List;

/** What recovery does with one range. Exactly one case fits each combination of a finding, a note and a place. */
public enum RecoveryCase {
    /** The batches are intact, or are trusted without a read. */
    INTACT(Result.RECORDS, Bytes.STAY),
    /** Offsets are missing where the notes list a gap. */
    NOTED_GAP(Result.GAP, Bytes.STAY),
    /** Flushed offsets are missing, and the log has no notes or they list the gap beside another segment size. */
    ASSUMED_GAP(Result.GAP, Bytes.STAY),
    /** Offsets are missing before the first segment, or in a flushed range or noted hole that no gap explains. */
    MISSING_RECORDS(Result.HOLE, Bytes.STAY),
    /** A segment that is not read whole has damage that the notes list, or ends within a batch. */
    KNOWN_DAMAGE(Result.HOLE, Bytes.STAY),
    /** Bytes are damaged or unusable in a flushed range or a noted hole, so a power failure cannot explain the loss. */
    DAMAGED_RECORDS(Result.HOLE, Bytes.SET_ASIDE),
    /** Offsets are missing that were not all flushed, and the notes list neither a gap nor a hole for them. */
    LOST_TAIL(Result.END, Bytes.STAY),
    /** A file ends with bytes that are no intact batch and were never flushed. */
    TORN_WRITE(Result.END, Bytes.DELETED),
    /** Intact batches follow damage that is neither flushed nor known to be committed, or an unflushed last batch is doubtful. */
    UNFLUSHED_DAMAGE(Result.END, Bytes.SET_ASIDE),
    /** Damage is partly flushed, or is committed and followed by intact batches, or a doubtful last batch was at least partly flushed. */
    DAMAGED_TAIL(Result.END, Bytes.SET_ASIDE),
    /** Bytes are unusable in a range that is neither wholly flushed nor a noted hole. */
    UNUSABLE_TAIL(Result.END, Bytes.SET_ASIDE),
    /** An earlier range has ended the log, or the segment begins within the one before it. */
    BEHIND_END(Result.DROPPED, Bytes.SET_ASIDE),
    /** The whole log ends below its start offset. */
    BELOW_START(Result.DROPPED, Bytes.SET_ASIDE);

    /** What the range is in the recovered log. */
    public enum Result {
        RECORDS,
        GAP,
        HOLE,
        /** The log ends where the range begins. */
        END,
        DROPPED
    }

    /** What happens to the range's bytes. Those that are set aside become a stray log (safety rule R12). */
    public enum Bytes {
        STAY,
        SET_ASIDE,
        DELETED
    }

    private final Result result;
    private final Bytes bytes;

    RecoveryCase(Result result, Bytes bytes) {
        this.result = result;
        this.bytes = bytes;
    }

    public Result result() {
        return result;
    }

    public Bytes bytes() {
        return bytes;
    }

    static RecoveryCase of(Finding finding, Note note, Place place) {
        return fitting(finding, note, place).get(0);
    }

    /** A test checks that every combination of facts has exactly one. */
    static List<RecoveryCase> fitting(Finding finding, Note note, Place place) {
        return Arrays.stream(values())
                .filter(one -> one.fits(finding, note, place))
                .toList();
    }

    private boolean fits(Finding finding, Note note, Place place) {
        if (place == Place.BELOW_START) {
            return this == BELOW_START;
        } else if (place == Place.BEHIND_END || finding == Finding.OVERLAP) {
            return this == BEHIND_END;
        }
        // A power failure cannot explain a loss in a durable range, and the later records may be the last copies.
        boolean durable = place == FLUSHED || note == Note.HOLE;
        boolean assumed = place == FLUSHED && note == Note.UNSURE;
        boolean wasFlushed = place == FLUSHED || place == PARTLY_FLUSHED;
        return switch (this) {
            case INTACT -> finding == Finding.INTACT;
            case NOTED_GAP -> finding == Finding.MISSING && note == Note.GAP;
            case ASSUMED_GAP -> finding == Finding.MISSING && assumed;
            case MISSING_RECORDS ->
                finding == Finding.MISSING_START
                        || (finding == Finding.MISSING && durable && note != Note.GAP && !assumed);
            case LOST_TAIL -> finding == Finding.MISSING && !durable && note != Note.GAP;
            case KNOWN_DAMAGE -> finding == Finding.KNOWN_DAMAGE;
            case DAMAGED_RECORDS ->
                durable
                        && List.of(Finding.DAMAGED, Finding.DAMAGED_END, Finding.UNUSABLE)
                                .contains(finding);
            case TORN_WRITE -> finding == Finding.DAMAGED_END && !durable && !wasFlushed;
            case UNFLUSHED_DAMAGE ->
                (finding == Finding.DAMAGED && !durable && place == UNFLUSHED)
                        || (finding == Finding.DOUBTFUL && !wasFlushed);
            case DAMAGED_TAIL ->
                (finding == Finding.DAMAGED && !durable && (wasFlushed || place == COMMITTED))
                        || (finding == Finding.DAMAGED_END && !durable && wasFlushed)
                        || (finding == Finding.DOUBTFUL && wasFlushed);
            case UNUSABLE_TAIL -> finding == Finding.UNUSABLE && !durable;
            case BEHIND_END, BELOW_START -> false;
        };
    }
}
