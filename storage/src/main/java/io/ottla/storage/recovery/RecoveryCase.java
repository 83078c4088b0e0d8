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
    INTACT(Result.RECORDS, Bytes.STAY),
    NOTED_GAP(Result.GAP, Bytes.STAY),
    ASSUMED_GAP(Result.GAP, Bytes.STAY),
    MISSING_RECORDS(Result.HOLE, Bytes.STAY),
    KNOWN_DAMAGE(Result.HOLE, Bytes.STAY),
    DAMAGED_RECORDS(Result.HOLE, Bytes.SET_ASIDE),
    LOST_TAIL(Result.END, Bytes.STAY),
    TORN_WRITE(Result.END, Bytes.DELETED),
    UNFLUSHED_DAMAGE(Result.END, Bytes.SET_ASIDE),
    DAMAGED_TAIL(Result.END, Bytes.SET_ASIDE),
    UNUSABLE_TAIL(Result.END, Bytes.SET_ASIDE),
    BEHIND_END(Result.DROPPED, Bytes.SET_ASIDE),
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
