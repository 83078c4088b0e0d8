package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.storage.LogView;
import java.util.OptionalLong;

/**
 * Tracks whether a replica's log agrees with tiered storage after an operator has adopted a store that was ahead of the metadata (safety
 * rules T7 and R12). A cluster that is restored from a backup reuses leader epochs, so only a comparison of the records shows whether log
 * and store agree.
 *
 * @param unverified whether log and store share offsets whose records have not been compared yet
 * @param differs whether the comparison has found an offset at which the records differ
 * @param lostFrom the first offset of the log that the store may lack, or {@link #NOTHING_LOST}
 */
public record Adoption(boolean unverified, boolean differs, long lostFrom) {
    /** Above every offset. */
    public static final long NOTHING_LOST = Long.MAX_VALUE;

    /** The state of a replica with no adoption under way. */
    public static final Adoption NONE = new Adoption(false, false, NOTHING_LOST);

    /** The state after the tier pointer has changed. {@code log} is the view from before that change. */
    public Adoption moved(TierPointer before, TierPointer after, LogView log) {
        if (after.history() == before.history()) {
            return this;
        }
        if (!after.hasRecords() || before.cut().isPresent()) {
            return NONE;
        }
        long firstUnstored = Math.max(before.next(), log.localStartOffset());
        boolean overlaps = Math.max(after.start(), log.localStartOffset()) < Math.min(after.end(), log.logEndOffset());
        // Records below the store's start cannot be compared, so they may be missing from the store.
        boolean belowStart = firstUnstored < Math.min(after.start(), log.logEndOffset());
        return new Adoption(overlaps, false, belowStart ? firstUnstored : NOTHING_LOST);
    }

    /** The state after the comparison. {@code difference} is the first offset that differs, or empty if all records agree. */
    public Adoption compared(OptionalLong difference) {
        return difference.isPresent() ? new Adoption(false, true, Math.min(lostFrom, difference.getAsLong())) : NONE;
    }

    /** What the replica must do before it takes its role. {@code byEpochs} is the result of comparing leader epochs alone. */
    public Need need(Need byEpochs) {
        if (byEpochs == Need.WAIT || byEpochs == Need.RESTART) {
            return byEpochs;
        }
        return unverified ? Need.COMPARE : differs ? Need.REBUILD : byEpochs;
    }

    /** Whether retention and trimming must not delete records yet. */
    public boolean holdsRecords() {
        return !equals(NONE);
    }
}
